package dev.regente.support;

import static dev.regente.support.DatabaseProcess.command;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Runs the installed MySQL server for a test, on a free loopback port. Its {@code root} needs no password. The program
 * is found through a link named {@code regente-mysqld}, because MariaDB installs a {@code mysqld} too.
 */
public final class MySql implements AutoCloseable {
    private static final String INSTALLATION = "run .ci/install, or link that name to MySQL's mysqld";
    private static final String SMALL_LOG = "--innodb-redo-log-capacity=16M";

    private final DatabaseProcess server;

    private MySql(DatabaseProcess server) {
        this.server = server;
    }

    /**
     * Starts a server and waits until it accepts connections. If MySQL is not installed, the calling test is
     * {@linkplain Programs skipped}.
     *
     * @param directory an empty directory for its data and its log
     * @param options additional options for {@code mysqld}
     */
    public static MySql start(Path directory, String... options) throws IOException, InterruptedException {
        Path program = Programs.require("regente-mysqld", INSTALLATION).toRealPath();
        return new MySql(DatabaseProcess.start(
                directory,
                command(program, directory, SMALL_LOG, "--initialize-insecure"),
                // The X plugin would listen on all addresses.
                command(program, directory, SMALL_LOG, "--mysqlx=OFF"),
                options));
    }

    /** Returns the URL of a database for Connector/J and the user {@code root}. The first connection creates the database. */
    public String url(String database) {
        return server.url("mysql", database) + "&createDatabaseIfNotExist=true";
    }

    /** Kills the server and waits until it has exited. */
    @Override
    public void close() {
        server.close();
    }
}

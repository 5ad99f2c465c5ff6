package dev.regente.support;

import static dev.regente.support.DatabaseProcess.command;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Runs the installed MariaDB server for a test, on a free loopback port. It has the empty database {@code test}, and
 * {@code root} needs no password.
 */
public final class MariaDb implements AutoCloseable {
    private static final String INSTALLATION = "apt-get install mariadb-server, or brew install mariadb";
    private static final String SMALL_LOG = "--innodb-log-file-size=8M";

    private final DatabaseProcess server;

    private MariaDb(DatabaseProcess server) {
        this.server = server;
    }

    /**
     * Starts a server and waits until it accepts connections. If MariaDB is not installed, the calling test is
     * {@linkplain Programs skipped}.
     *
     * @param directory an empty directory for its data and its log
     * @param options additional options for {@code mariadbd}
     */
    public static MariaDb start(Path directory, String... options) throws IOException, InterruptedException {
        Path program = Programs.require("mariadbd", INSTALLATION);
        Path installer = Programs.require("mariadb-install-db", INSTALLATION);
        return new MariaDb(DatabaseProcess.start(
                directory,
                command(installer, directory, SMALL_LOG, "--auth-root-authentication-method=normal"),
                command(program, directory, SMALL_LOG),
                options));
    }

    /** Returns the JDBC URL of a database, for the user {@code root}. */
    public String url(String database) {
        // The driver demands TLS by default, and this server has no certificate.
        return server.url("mariadb", database) + "&sslMode=disable";
    }

    /** Kills the server and waits until it has exited. */
    @Override
    public void close() {
        server.close();
    }
}

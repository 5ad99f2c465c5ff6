package dev.regente.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the installed MariaDB server for a test, on a free loopback port. It has the empty database {@code test}, and
 * {@code root} needs no password.
 */
public final class MariaDb implements AutoCloseable {
    private static final String INSTALLATION = "apt-get install mariadb-server, or brew install mariadb";
    private static final long START_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Process server;
    private final int port;
    private final Thread stopAtExit;

    private MariaDb(Process server, int port) {
        this.server = server;
        this.port = port;
        stopAtExit = new Thread(server::destroyForcibly, "mariadb-stop");
        Runtime.getRuntime().addShutdownHook(stopAtExit);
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
        Path log = Files.createDirectories(directory).resolve("mariadb.log");
        List<String> common = List.of(
                "--no-defaults",
                "--datadir=" + directory.resolve("data"),
                "--user=" + System.getProperty("user.name"),
                "--innodb-log-file-size=8M",
                "--innodb-buffer-pool-size=32M");
        if (launch(installer, common, List.of("--auth-root-authentication-method=normal"), log)
                        .waitFor()
                != 0) {
            throw new IOException("mariadb-install-db failed:\n" + readLog(log));
        }
        int port = findFreePort();
        // The socket's name is relative to the data directory, because an absolute path may exceed the length limit.
        List<String> own = new ArrayList<>(List.of("--bind-address=127.0.0.1", "--port=" + port, "--socket=socket"));
        own.addAll(List.of(options));
        MariaDb started = new MariaDb(launch(program, common, own, log), port);
        started.awaitStart(log);
        return started;
    }

    private static Process launch(Path program, List<String> common, List<String> own, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(common);
        command.addAll(own);
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private static int findFreePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void awaitStart(Path log) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        while (!readLog(log).contains("ready for connections")) {
            if (server.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() - begin > START_LIMIT_NANOS) {
                close();
                throw new IOException("MariaDB did not start:\n" + readLog(log));
            }
        }
    }

    private static String readLog(Path log) throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    /** Returns the JDBC URL of a database, for the user {@code root}. */
    public String url(String database) {
        return "jdbc:mariadb://127.0.0.1:" + port + "/" + database + "?user=root";
    }

    /** Kills the server and waits until it has exited. */
    @Override
    public void close() {
        Programs.kill(server);
        Runtime.getRuntime().removeShutdownHook(stopAtExit);
    }
}

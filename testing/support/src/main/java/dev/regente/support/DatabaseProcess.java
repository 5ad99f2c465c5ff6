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

/** The server process of {@link MariaDb} or {@link MySql}. It is killed at the latest when this JVM exits. */
final class DatabaseProcess implements AutoCloseable {
    private static final long START_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Process server;
    private final int port;
    private final Thread stopAtExit;

    private DatabaseProcess(Process server, int port) {
        this.server = server;
        this.port = port;
        stopAtExit = new Thread(server::destroyForcibly, "database-stop");
        Runtime.getRuntime().addShutdownHook(stopAtExit);
    }

    /** Runs the installer, which fills the data directory. Then starts the server, and waits until it accepts connections. */
    static DatabaseProcess start(Path directory, List<String> installer, List<String> server, String... options)
            throws IOException, InterruptedException {
        Path log = Files.createDirectories(directory).resolve("server.log");
        if (launch(installer, log).waitFor() != 0) {
            throw new IOException(installer.get(0) + " could not create the data directory:\n" + readLog(log));
        }
        int port = findFreePort();
        List<String> command = new ArrayList<>(server);
        // The socket's name is relative to the data directory, because an absolute path may exceed the length limit.
        command.addAll(List.of("--bind-address=127.0.0.1", "--port=" + port, "--socket=socket"));
        command.addAll(List.of(options));
        DatabaseProcess started = new DatabaseProcess(launch(command, log), port);
        started.awaitStart(log);
        return started;
    }

    /** Returns the command line of an installer or a server, with the options that all of them take. */
    static List<String> command(Path program, Path directory, String... options) {
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "--no-defaults",
                "--datadir=" + directory.resolve("data"),
                // A server that starts deletes the temporary tables that it finds there.
                "--tmpdir=" + directory,
                "--user=" + System.getProperty("user.name"),
                "--innodb-buffer-pool-size=32M"));
        command.addAll(List.of(options));
        return command;
    }

    private static Process launch(List<String> command, Path log) throws IOException {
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
                throw new IOException("the database server did not start:\n" + readLog(log));
            }
        }
    }

    private static String readLog(Path log) throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    /** Returns the JDBC URL of a database, for the user {@code root}. */
    String url(String scheme, String database) {
        return "jdbc:" + scheme + "://127.0.0.1:" + port + "/" + database + "?user=root";
    }

    @Override
    public void close() {
        Programs.kill(server);
        Runtime.getRuntime().removeShutdownHook(stopAtExit);
    }
}

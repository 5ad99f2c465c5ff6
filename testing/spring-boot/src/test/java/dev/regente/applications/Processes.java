package dev.regente.applications;

import static dev.regente.support.Await.await;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.support.Programs;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** Child processes with a temporary directory. They are killed by {@link #close}, and at the latest when this JVM exits. */
final class Processes implements AutoCloseable {
    private final Path directory = Files.createTempDirectory("regente-applications");
    private final Path log = Files.createFile(directory.resolve("output.log"));
    private final Deque<Process> started = new ArrayDeque<>();

    Processes() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    static int freePort() throws IOException {
        return LoopbackPorts.find(1).get(0);
    }

    Path directory() {
        return directory;
    }

    synchronized Process start(ProcessBuilder builder) throws IOException {
        started.push(builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start());
        return started.peek();
    }

    /** Starts a main class with the class path of the tests. */
    Process startJava(String mainClass, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(mainClass));
        all.addAll(arguments);
        return startJavaWithClassPath(System.getProperty("java.class.path"), all);
    }

    /** Starts a JVM. The arguments are its options, the main class, and the arguments of that class. */
    Process startJavaWithClassPath(String classPath, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx512m",
                "-cp",
                classPath));
        command.addAll(arguments);
        return start(new ProcessBuilder(command));
    }

    /** Returns what the processes have printed. */
    String output() throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    void awaitOutput(Process process, String text) {
        await("a process prints " + text, () -> isAlive(process) && output().contains(text));
    }

    void awaitPort(Process process, int port) {
        await("a process listens on port " + port, () -> isAlive(process) && accepts(port));
    }

    private boolean isAlive(Process process) throws IOException {
        if (!process.isAlive()) {
            throw new IOException("the process has exited:\n" + output());
        }
        return true;
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public synchronized void close() {
        while (!started.isEmpty()) {
            Programs.kill(started.pop());
        }
        FileSystemUtils.deleteRecursively(directory.toFile());
    }
}

package dev.regente.drill;

import static dev.regente.support.Await.await;

import dev.regente.support.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of {@link BillingApplication}. It is killed by {@link #close}, and at the latest when this JVM exits. */
final class Instance implements AutoCloseable {
    final String name;

    private final Path log;
    private final Process process;

    Instance(String name, Path logs, List<String> arguments) throws IOException {
        this.name = name;
        this.log = Files.createDirectories(logs).resolve(name + ".log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                BillingApplication.class.getName(),
                "--billing.instance=" + name));
        command.addAll(arguments);
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    void awaitStart() {
        await(name + " starts", () -> {
            String output = Files.readString(log, StandardCharsets.ISO_8859_1);
            if (!process.isAlive()) {
                throw new IOException(name + " has exited:\n" + output);
            }
            return output.contains("Started BillingApplication");
        });
    }

    void pause() throws IOException, InterruptedException {
        signal("STOP");
    }

    void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    /** Sends SIGTERM, also to a paused process, and waits for its graceful shutdown. */
    void stop() throws IOException, InterruptedException {
        signal("TERM");
        // fails if the process has exited already
        send("CONT");
        await(name + " exits", () -> !process.isAlive());
    }

    private void signal(String signal) throws IOException, InterruptedException {
        if (!send(signal)) {
            throw new IOException("cannot send SIG" + signal + " to " + name + "; see " + log);
        }
    }

    private boolean send(String signal) throws IOException, InterruptedException {
        return process.isAlive()
                && new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid())
                                .start()
                                .waitFor()
                        == 0;
    }

    /** Sends SIGKILL, and waits for the exit. */
    @Override
    public void close() {
        Programs.kill(process);
    }
}

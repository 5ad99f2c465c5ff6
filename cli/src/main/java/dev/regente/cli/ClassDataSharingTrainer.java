package dev.regente.cli;

import dev.regente.election.ElectionControl;
import dev.regente.election.platform.Threads;
import dev.regente.kit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.ExitCode;

/**
 * Runs typical commands only to make the JVM load their classes. The {@code regente} start script runs this training
 * once for each JDK, and lets the JVM save the loaded classes in a class data sharing (CDS) archive. That archive makes
 * later starts faster.
 */
final class ClassDataSharingTrainer {
    private static final PrintStream NULL_OUTPUT =
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);

    private ClassDataSharingTrainer() {}

    /**
     * Runs the commands of one kind of training, and returns the exit code.
     *
     * @param args the kind of training, followed by an empty working directory. The kind is {@code node} for the
     *     classes of an election node, {@code sim} for the classes of the simulator, or {@code full} for the classes of
     *     all commands
     */
    static int loadClasses(String[] args) {
        if (args.length != 2) {
            return ExitCode.USAGE;
        }
        boolean full = args[0].equals("full");
        for (Main.Command command : Main.COMMANDS) {
            if (full || command.name().equals(args[0])) {
                Main.runCommand(new String[] {command.name(), "--help"}, NULL_OUTPUT, NULL_OUTPUT);
            }
        }
        if (!args[0].equals("node")) {
            // The kind "full" runs simulator scenarios too, because the course assignments (regente lab) use the same
            // classes.
            Main.runCommand(new String[] {"sim", "run", "principal-returns", "--seed=1"}, NULL_OUTPUT, NULL_OUTPUT);
            runScenarioFile(Path.of(args[1]).resolve("training.yaml"));
        }
        if (args[0].equals("sim")) {
            return ExitCode.OK;
        }
        ElectionControl.rehearse(Duration.ofSeconds(2));
        String data = Path.of(args[1]).resolve("data").toString();
        try {
            startInBackground("node", "--id", "1", "--peers", "1=127.0.0.1:0", "--data", data, "--events", "json")
                    .join(1_000);
            return !full || startServer(data + "-server") ? ExitCode.OK : ExitCode.SOFTWARE;
        } catch (IOException e) {
            return ExitCode.SOFTWARE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.SOFTWARE;
        }
    }

    /**
     * Writes a small simulator scenario to the given file, and runs that file without options. This loads other classes
     * than running one of the scenarios that are bundled with the program.
     */
    private static void runScenarioFile(Path file) {
        try {
            Files.writeString(file, "{ until: 3s, faults: [{ at: 1s, crash: leader, for: 1s }] }");
            Main.runCommand(new String[] {"sim", "run", file.toString()}, NULL_OUTPUT, NULL_OUTPUT);
        } catch (IOException e) {
            // The failure is harmless: these classes will be loaded from their jars instead of the archive.
        }
    }

    /** Runs a command on a daemon thread. */
    private static Thread startInBackground(String... command) {
        Thread thread = Threads.createDaemon(command[0], () -> Main.runCommand(command, NULL_OUTPUT, NULL_OUTPUT));
        thread.start();
        return thread;
    }

    /** Starts a sales server and waits until it is ready. */
    private static boolean startServer(String data) throws IOException, InterruptedException {
        String http = "127.0.0.1:" + FreePorts.find(1).get(0);
        Thread server =
                startInBackground("server", "--id", "1", "--peers", FreePorts.peers(1), "--http", http, "--data", data);
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest ready = HttpRequest.newBuilder(URI.create("http://" + http + "/health/ready"))
                .timeout(Duration.ofSeconds(5))
                .build();
        for (int tries = 0; tries < 200 && server.isAlive(); tries++) {
            server.join(100);
            try {
                if (client.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode() == 200) {
                    return true;
                }
            } catch (ConnectException e) {
                // The server is not listening yet.
            }
        }
        return false;
    }
}

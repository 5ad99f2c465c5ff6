package dev.regente.sim.cli;

import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Units;
import dev.regente.sim.view.LiveServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sim serve}: starts a local web server on which the user steers a run in the browser. */
@Command(
        name = "serve",
        header = "Lets you steer a run in the browser.",
        description = "Shows a run in the browser, and lets you choose what happens next. Stop it with Ctrl-C.")
final class ServeCommand extends SimSubcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "principal-returns",
            paramLabel = "FILE|NAME",
            description = "A scenario file, or a bundled scenario's name (default: ${DEFAULT-VALUE}).")
    private String scenarioName;

    @Option(names = "--port", defaultValue = "0", description = "The local port to listen on; 0 chooses a free port.")
    private int port;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            defaultValue = "0",
            description = "How far the run goes by itself before you take over, like 3s (default: ${DEFAULT-VALUE}).")
    private String at;

    @Mixin
    private ScenarioOptions changes;

    @Option(names = "--out", paramLabel = "DIR", description = "Where runs are saved (default: ${DEFAULT-VALUE}).")
    private Path out = Path.of("regente-runs");

    @Override
    int runCommand() throws IOException {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("--port " + port + " is invalid; use 0 to 65535");
        }
        Scenario scenario = changes.loadScenario(scenarioName, err());
        checkUserKernels(scenario);
        PrintWriter printed = out();
        // Without TCP_NODELAY, each response would wait 40 ms for the acknowledgement of its header.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try (LiveServer server = new LiveServer(scenario, Units.parseNanos(at), port, out)) {
            printed.println("open " + server.url());
            printed.flush();
            new CountDownLatch(1).await();
        } catch (java.net.BindException e) {
            throw new IllegalArgumentException(
                    "--port " + port + " is already in use; choose another port, or 0 for any free one", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return SUCCESS;
    }
}

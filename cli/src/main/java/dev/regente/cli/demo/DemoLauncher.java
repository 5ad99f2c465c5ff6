package dev.regente.cli.demo;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.view.LocalizedMessages;
import dev.regente.sales.client.view.SystemTerminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Starts a cluster of sales servers on this machine and runs a failover demonstration. This class stops all processes
 * afterwards, and deletes their files unless the demonstration failed.
 */
public final class DemoLauncher {
    private static final int PASSED = 0;
    private static final int FAILED = 1;

    /**
     * The options of the command line.
     *
     * @param nodes the number of servers
     * @param algorithm the name of the election algorithm
     * @param seconds how long the automatic demonstration runs
     * @param clients the number of simulated sellers
     * @param salesPerSecond the rate of sales of all simulated sellers together
     */
    public record Settings(int nodes, String algorithm, int seconds, int clients, int salesPerSecond) {}

    private final Settings settings;
    private final OptionalInt firstPort;
    private final List<String> serverOptions;
    private final Locale language;
    private final PrintWriter out;
    private volatile boolean shuttingDown;

    /** Creates a demonstration without starting any server.
     *
     * @param firstPort the HTTP port of node 1 (the other nodes use the following ports), or empty to use any free
     *     ports
     * @param serverOptions the options of each {@code regente server}
     */
    public DemoLauncher(
            Settings settings, OptionalInt firstPort, List<String> serverOptions, Locale language, PrintWriter out) {
        this.settings = settings;
        this.firstPort = firstPort;
        this.serverOptions = serverOptions;
        this.language = language;
        this.out = out;
    }

    /**
     * Runs the automatic demonstration, and writes its report to {@code json} unless that is null. Returns 0 only if
     * all checks passed.
     */
    public int runAutomatic(Path json) throws IOException, InterruptedException {
        return runWithServers(false, nodes -> {
            DemoReport report = new AutoDemo(settings, nodes, KillScript.Pace.USUAL, this::print).run();
            return printAndWriteReport(report, json, this::print);
        });
    }

    /** Prints and writes the report; returns the exit status. */
    static int printAndWriteReport(DemoReport report, Path json, Consumer<String> print) throws IOException {
        print.accept(report.toText());
        if (json != null) {
            new ObjectMapper().writerWithDefaultPrettyPrinter().writeValue(json.toFile(), report);
        }
        return report.held() ? PASSED : FAILED;
    }

    /** Runs the interactive demonstration. */
    public int runInteractive() throws IOException, InterruptedException {
        return runWithServers(true, nodes -> {
            new InteractiveDemo(nodes, new SystemTerminal(out), new LocalizedMessages(language)).run();
            return PASSED;
        });
    }

    /** A demonstration that runs on started nodes and returns the exit status. */
    private interface Demonstration {
        int run(DemoCluster nodes) throws IOException, InterruptedException, SalesException;
    }

    /**
     * Starts the servers, runs the demonstration and stops the servers. Returns the exit status.
     *
     * @param withControlServer whether to start a {@link DemoServer}, which lets the nodes' web pages kill and start
     *     nodes
     */
    private int runWithServers(boolean withControlServer, Demonstration demonstration)
            throws IOException, InterruptedException {
        List<Integer> ports;
        try {
            ports = ServerProcessCluster.choosePorts(settings.nodes(), firstPort);
        } catch (IOException e) {
            print("failed: " + e.getMessage());
            return FAILED;
        }
        Path directory = Files.createTempDirectory("regente-demo");
        ServerProcessCluster nodes = new ServerProcessCluster(directory, ports, serverOptions);
        Optional<DemoServer> server =
                withControlServer ? Optional.of(startControlServer(nodes, directory)) : Optional.empty();
        // The hook stops the servers after Ctrl-C, which may come at any point.
        Thread cleanup = new Thread(() -> {
            shuttingDown = true;
            nodes.processes().close();
            nodes.processes().deleteFiles();
        });
        Runtime.getRuntime().addShutdownHook(cleanup);
        int status = FAILED;
        try {
            for (int id : nodes.nodeIds()) {
                nodes.start(id);
                print("node " + id + ": " + nodes.address(id) + "/  pid " + nodes.pid(id));
            }
            status = demonstration.run(nodes);
        } catch (IOException e) {
            print("failed: " + e.getMessage());
            nodes.nodeIds().stream()
                    .filter(id -> !nodes.isRunning(id))
                    .forEach(id -> print(
                            "node " + id + " has exited: " + nodes.processes().lastLines(id)));
        } catch (SalesException e) {
            print("failed: " + new LocalizedMessages(language).formatReason(e));
        } finally {
            server.ifPresent(DemoServer::close);
            nodes.processes().close();
            if (status == PASSED) {
                nodes.processes().deleteFiles();
            } else {
                print("logs and data are kept in " + directory);
            }
            removeHook(cleanup);
        }
        return status;
    }

    /**
     * Starts the {@link DemoServer}, and configures the nodes with its address, so that their web pages can call it.
     */
    private DemoServer startControlServer(ServerProcessCluster nodes, Path directory) throws IOException {
        IntFunction<Path> trace = id -> directory.resolve("trace-" + id + ".jsonl");
        DemoServer server = new DemoServer(
                nodes,
                new BackgroundSeller(nodes),
                new ElectionReplay(new NodeTraceReader(
                        nodes.nodeIds().stream().map(trace::apply).toList())));
        nodes.setOptions(id -> {
            List<String> options = new ArrayList<>(serverOptions);
            options.addAll(List.of("--demo-address", server.address()));
            options.addAll(List.of("--demo-pages", String.join(",", server.nodeAddresses())));
            options.addAll(List.of("--trace", trace.apply(id).toString()));
            return options;
        });
        return server;
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down and is running the hook.
            return;
        }
    }

    /**
     * Prints a line, unless the JVM is shutting down. The shutdown stops the servers, and the failures that this causes
     * are not worth reporting.
     */
    private void print(String line) {
        if (!shuttingDown) {
            out.println(line);
            out.flush();
        }
    }
}

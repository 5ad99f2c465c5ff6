package dev.regente.cli.demo;

import dev.regente.bench.sales.SalesCluster;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import dev.regente.sales.client.model.NodeAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the nodes of a demonstration as real server processes on this machine, with the sample data. */
final class ServerProcessCluster implements DemoCluster {
    /** The line that a server prints when a user of its web interface asks to restart a killed node. */
    private static final Pattern RESTART = Pattern.compile("demo restart ([1-9])");

    private final SalesCluster servers;
    private final ProcessCluster processes;

    /**
     * Prepares the nodes without starting them. Data and logs are written to {@code directory}, and {@code ports} is a
     * result of {@link #choosePorts}.
     */
    ServerProcessCluster(Path directory, List<Integer> ports, List<String> options) throws IOException {
        servers = new SalesCluster(directory, ports.size() / 2, ports).withServerOptions(id -> options);
        processes = servers.processes().listener(this::restartIfRequested);
    }

    /**
     * Returns two free ports for each of {@code size} nodes. The list has all HTTP ports, followed by all election
     * ports. If {@code first} is given, the HTTP ports are consecutive and begin with that port.
     */
    static List<Integer> choosePorts(int size, OptionalInt first) throws IOException {
        Set<Integer> ports = new LinkedHashSet<>();
        for (int i = 0; first.isPresent() && i < size; i++) {
            int port = first.getAsInt() + i;
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                ports.add(probe.getLocalPort());
            } catch (BindException e) {
                throw new IOException(
                        "node " + (i + 1) + " cannot use port " + port + " (" + e.getMessage()
                                + "): give another --port",
                        e);
            }
        }
        ports.addAll(FreePorts.find(2 * size));
        return List.copyOf(ports).subList(0, 2 * size);
    }

    /** Sets the options of {@code regente server}. The function is called at each start of a node. */
    void setOptions(IntFunction<List<String>> options) {
        servers.withServerOptions(options);
    }

    private void restartIfRequested(int from, String line) {
        Matcher request = RESTART.matcher(line);
        if (request.matches() && !isRunning(Integer.parseInt(request.group(1)))) {
            try {
                start(Integer.parseInt(request.group(1)));
            } catch (IOException e) {
                // Starting fails only when the demo is shutting down.
                return;
            }
        }
    }

    ProcessCluster processes() {
        return processes;
    }

    @Override
    public List<Integer> nodeIds() {
        return processes.ids();
    }

    @Override
    public NodeAddress address(int id) {
        return NodeAddress.parse("127.0.0.1:" + servers.httpPort(id));
    }

    @Override
    public boolean isRunning(int id) {
        return processes.runs(id);
    }

    @Override
    public long pid(int id) {
        return processes.process(id).pid();
    }

    @Override
    public void start(int id) throws IOException {
        processes.start(id);
    }

    @Override
    public void kill(int id) {
        processes.kill(id);
    }
}

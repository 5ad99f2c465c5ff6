package dev.regente.examples.kit.demo;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.client.ClientCallbacks;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;

/** A cluster on this machine with one process for each node, so that the operating system can kill or pause a node. */
public final class LocalCluster implements AutoCloseable {
    /** The difference between a node's port for elections and its port for clients. */
    private static final int ELECTION_PORT_OFFSET = 1000;

    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(100);

    private final ProcessCluster processes;
    private final List<HostPort> addresses;
    private final Consumer<String> out;
    private final Messages texts;
    private final Set<Integer> readyNodes = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Starts all nodes.
     *
     * @param command the class of a server command, whose {@code main} runs one node
     * @param logs a directory for the output of the nodes
     * @param port the port of node 1 for clients; the other nodes use the following ports
     * @param options a function that returns the options of the node with a given number, except {@code --id}, {@code
     *     --peers} and {@code --port}
     * @param out the consumer of each line that a node prints; it is called from several threads
     * @param texts the messages, which must be in the language that {@code options} selects for the nodes
     */
    public LocalCluster(
            Class<?> command,
            Path logs,
            int nodes,
            int port,
            IntFunction<List<String>> options,
            Consumer<String> out,
            Messages texts)
            throws IOException {
        this.out = out;
        this.texts = texts;
        String ready = texts.format("log.ready", "");
        addresses = IntStream.range(port, port + nodes)
                .mapToObj(each -> new HostPort(HOST, each))
                .toList();
        String peers = IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> node + "=" + HOST + ":" + (port + ELECTION_PORT_OFFSET + node - 1))
                .collect(Collectors.joining(","));
        processes = new ProcessCluster(logs, nodes, node -> {
            List<String> words = new ArrayList<>(List.of("--id", String.valueOf(node), "--peers", peers));
            words.addAll(List.of("--port", String.valueOf(port), "--with-parent"));
            words.addAll(options.apply(node));
            return ProcessCluster.java(List.of("-Dstdout.encoding=UTF-8"), command.getName(), words);
        });
        processes.listener((node, line) -> {
            if (line.contains(ready)) {
                readyNodes.add(node);
            }
            out.accept(line);
        });
        for (int node : processes.ids()) {
            startNode(node);
        }
    }

    /** Returns a port for node 1 such that all ports of the cluster are free. */
    public static int findFreeBasePort(int nodes) throws IOException {
        List<Integer> offsets = IntStream.range(0, nodes)
                .flatMap(node -> IntStream.of(node, node + ELECTION_PORT_OFFSET))
                .boxed()
                .toList();
        try {
            return FreePorts.findBase(offsets);
        } catch (IOException e) {
            throw new IOException("found no free ports for " + nodes + " nodes; choose the first one with --port", e);
        }
    }

    /** Starts the process of a node that is not running. */
    public void startNode(int node) throws IOException {
        processes.start(node);
        long pid = processes.process(node).pid();
        out.accept(texts.formatWithPlainNumbers("node.started", node, addresses.get(node - 1), pid));
    }

    /**
     * Restarts nodes that exit, until this cluster is closed. Returns early if a node exits without ever having
     * accepted clients, because a restart would fail in the same way.
     *
     * @param seconds the interval between two checks
     */
    void restartExitedNodes(int seconds) throws IOException, InterruptedException {
        while (!closed.await(seconds, TimeUnit.SECONDS)) {
            for (int node : processes.ids()) {
                if (!processes.runs(node)) {
                    if (!readyNodes.contains(node)) {
                        return;
                    }
                    out.accept(texts.format("node.restarts", node));
                    startNode(node);
                }
            }
        }
    }

    /** Returns the processes of the nodes, so that the caller can kill or pause some of them. */
    public ProcessCluster processes() {
        return processes;
    }

    /** Returns the addresses at which the nodes serve clients. */
    public List<HostPort> addresses() {
        return addresses;
    }

    /** Creates a client that knows all nodes. */
    public ClusterClient createClient() {
        return new ClusterClient(addresses, TIMEOUT, SocketFactory.getDefault(), new ClientCallbacks() {
            @Override
            public String language() {
                return texts.language();
            }
        });
    }

    /** Waits for a coordinator and returns its number. */
    public int awaitCoordinator() throws IOException {
        try (ClusterClient client = createClient()) {
            // Send a command that does not exist (ATIVO). Inactive nodes redirect the client, so only the active node
            // gives a final reply, which is an error. The client is then connected to that node.
            client.call("ATIVO");
            return 1 + addresses.indexOf(client.currentNode());
        }
    }

    /** Waits until every node knows a coordinator and can vote. Until then, the cluster may not survive the loss of a node. */
    void awaitVoters() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (HostPort node : addresses) {
            while (!isVoter(node) && !closed.await(100, TimeUnit.MILLISECONDS)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException("the node at " + node + " still has no coordinator or no vote after "
                            + TIMEOUT.toSeconds() + " s, so the local cluster did not start");
                }
            }
        }
    }

    private static boolean isVoter(HostPort node) {
        try (LineConnection connection = new LineConnection(node)) {
            return !connection.call("NOS").getText(2).isEmpty()
                    && connection.call("VOTA").equals(Line.ok("true"));
        } catch (IOException e) {
            // The node has not opened its port yet.
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        processes.close();
    }
}

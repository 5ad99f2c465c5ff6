package dev.regente.examples.kit.server;

import static dev.regente.support.Await.await;

import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.client.ClientCallbacks;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.client.TimingOutSockets;
import dev.regente.examples.kit.demo.WritePauser;
import dev.regente.kit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** All nodes of a server in this process, on free local ports. The constructor starts them. */
public final class TestCluster implements AutoCloseable {
    private static final Duration START = Duration.ofSeconds(60);

    /**
     * The settings of a test cluster.
     *
     * @param store a file, or {@code jdbc:postgresql://...}
     * @param lease usually long, so that a slow test does not change the coordinator
     */
    public record Setup(String store, LineServer.Limits limits, Duration lease) {
        /** The default settings. */
        public static Setup usual(Path file) {
            return new Setup(file.toString(), LineServer.Limits.DEFAULT, Duration.ofSeconds(5));
        }
    }

    private record Node(OperationLog log, SharedStore store, ClusterNode cluster, LineServer clients)
            implements AutoCloseable {
        @Override
        public void close() {
            cluster.close();
            clients.close();
            store.close();
            log.close();
        }
    }

    private final String service;
    private final Path directory;
    private final Setup setup;
    private final Function<ClusterNode, Service> services;
    private final Map<Integer, Node> running = new ConcurrentSkipListMap<>();
    private final Map<Integer, HostPort> addresses = new TreeMap<>();
    private String peers;
    private final TimingOutSockets sockets = new TimingOutSockets();

    /** Starts nodes that share a file in a directory. One of them serves. */
    public TestCluster(String service, Path directory, int nodes, Function<ClusterNode, Service> services)
            throws IOException {
        this(service, directory, Setup.usual(directory.resolve(service + ".db")), nodes, services);
    }

    /** Starts nodes with these settings. */
    public TestCluster(String service, Path directory, Setup setup, int nodes, Function<ClusterNode, Service> services)
            throws IOException {
        this.service = service;
        this.directory = directory;
        this.setup = setup;
        this.services = services;
        IOException failure = null;
        for (int attempt = 0; attempt < 5; attempt++) {
            try {
                startAll(nodes);
                return;
            } catch (IOException e) {
                failure = e; // another program took a port that was free before
                close();
            }
        }
        throw failure;
    }

    private void startAll(int nodes) throws IOException {
        List<Integer> ports = FreePorts.find(2 * nodes);
        for (int id = 1; id <= nodes; id++) {
            addresses.put(id, new HostPort("127.0.0.1", ports.get(id - 1)));
        }
        peers = addresses.keySet().stream()
                .map(id -> id + "=127.0.0.1:" + ports.get(nodes + id - 1))
                .collect(Collectors.joining(","));
        for (int id : addresses.keySet()) {
            start(id);
        }
        awaitActive();
        await(
                "all nodes can vote, so that one may stop",
                () -> running.values().stream().allMatch(node -> node.cluster().canVote()));
    }

    /** Starts a node that does not run. */
    public void start(int id) throws IOException {
        Path own = Files.createDirectories(directory.resolve("n" + id));
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        OperationLog log = new OperationLog("n" + id, silent, own.resolve(service + ".log"));
        LineServer clients = new LineServer(addresses.get(id), Optional.empty(), setup.limits(), log);
        try {
            SharedStore shared = new SharedStore(setup.store(), service);
            ClusterNode node = new ClusterNode(
                    Election.builder(service).peers(peers).data(own), setup.lease(), id, addresses, shared, log);
            running.put(id, new Node(log, shared, node, clients));
            Service served = services.apply(node);
            node.start(served);
            clients.start(served::newSession, new WritePauser(node)::answer);
        } catch (ElectionStartException | SQLException e) {
            clients.close();
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Stops a node. */
    public void stop(int id) {
        running.remove(id).close();
    }

    /** The address of a node. */
    public HostPort address(int id) {
        return addresses.get(id);
    }

    /** Waits until a node serves, and returns its number. */
    public int awaitActive() throws IOException {
        try (ClusterClient client = createClient()) {
            client.call("ATIVO"); // an unknown request, which only the serving node answers
            HostPort at = client.currentNode();
            return addresses.keySet().stream()
                    .filter(id -> addresses.get(id).equals(at))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** A connection to the node that serves. */
    public LineConnection connect() throws IOException {
        return new LineConnection(addresses.get(awaitActive()));
    }

    /** A client that knows all nodes. */
    public ClusterClient createClient() {
        return createClient(ClientCallbacks.NONE);
    }

    /** A client that knows all nodes and uses these callbacks. */
    public ClusterClient createClient(ClientCallbacks callbacks) {
        return new ClusterClient(List.copyOf(addresses.values()), START, sockets, callbacks);
    }

    /** Ends all connections of these clients, as after an idle time-out. */
    public void timeOutConnections() {
        sockets.endAll();
    }

    @Override
    public void close() {
        running.values().forEach(Node::close);
        running.clear();
    }
}

package dev.regente.examples.kit.server;

import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Leadership;
import dev.regente.election.kernel.NodeId;
import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.client.ClientCallbacks;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.client.TimingOutSockets;
import dev.regente.examples.kit.demo.WritePauser;
import dev.regente.kit.FreePorts;
import dev.regente.support.Cluster;
import dev.regente.support.ClusterTimes;
import dev.regente.support.NodeView;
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
import java.util.function.Function;
import java.util.stream.Collectors;

/** A {@link Cluster} of the nodes of a server, on free local ports. The constructor starts them, and waits until one serves. */
public final class TestCluster extends Cluster<TestCluster.Node> {
    private static final Duration START = Duration.ofSeconds(60);

    /**
     * The settings of a test cluster.
     *
     * @param store a file, or {@code jdbc:postgresql://...}
     * @param times the servers derive all their times from the lease
     */
    public record Setup(String store, LineServer.Limits limits, ClusterTimes times) {
        /** The default settings. */
        public static Setup usual(Path file) {
            return new Setup(file.toString(), LineServer.Limits.DEFAULT, ClusterTimes.LONG);
        }

        /** For a test that needs the vote of a restarted node, which first waits for the end of a lease. */
        public static Setup withShortTimes(Path file) {
            return new Setup(file.toString(), LineServer.Limits.DEFAULT, ClusterTimes.SHORT);
        }
    }

    /** A running server. */
    public record Node(OperationLog log, SharedStore store, ClusterNode cluster, LineServer clients)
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
    private final Map<Integer, HostPort> addresses = new TreeMap<>();
    private final String peers;
    private final TimingOutSockets sockets = new TimingOutSockets();

    /** Starts nodes that share a file in a directory. One of them serves. */
    public TestCluster(String service, Path directory, int nodes, Function<ClusterNode, Service> services)
            throws IOException {
        this(service, directory, Setup.usual(directory.resolve(service + ".db")), nodes, services);
    }

    /** Starts nodes with these settings. */
    public TestCluster(String service, Path directory, Setup setup, int nodes, Function<ClusterNode, Service> services)
            throws IOException {
        super(nodes);
        useTimes(setup.times());
        this.service = service;
        this.directory = directory;
        this.setup = setup;
        this.services = services;
        List<Integer> ports = FreePorts.find(2 * nodes);
        for (int id = 1; id <= nodes; id++) {
            addresses.put(id, new HostPort("127.0.0.1", ports.get(id - 1)));
        }
        peers = addresses.keySet().stream()
                .map(id -> id + "=127.0.0.1:" + ports.get(nodes + id - 1))
                .collect(Collectors.joining(","));
        for (int id : addresses.keySet()) {
            add(id, launch(id));
        }
        awaitLeader();
        awaitActive();
    }

    @Override
    protected Node launch(int id) throws IOException {
        Path own = Files.createDirectories(directory.resolve("n" + id));
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        OperationLog log = new OperationLog("n" + id, silent, own.resolve(service + ".log"));
        LineServer clients = new LineServer(addresses.get(id), Optional.empty(), setup.limits(), log);
        try {
            SharedStore shared = new SharedStore(setup.store(), service);
            ClusterNode node = new ClusterNode(
                    Election.builder(service).peers(peers).data(own), times().lease(), id, addresses, shared, log);
            Service served = services.apply(node);
            node.start(served);
            clients.start(served::newSession, new WritePauser(node)::answer);
            return new Node(log, shared, node, clients);
        } catch (ElectionStartException | SQLException e) {
            clients.close();
            throw new IOException(e.getMessage(), e);
        }
    }

    /** A server does not show its connections. A new node gets its vote only once it has reached all others. */
    @Override
    protected NodeView view(int id, Node node) {
        Leadership known = node.cluster().leadership();
        return new NodeView(
                id,
                known.leader().map(NodeId::number).orElse(0),
                known.term(),
                known.self(),
                node.cluster().canVote(),
                _ -> true,
                known);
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
}

package dev.regente.election;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.BundleWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node that takes part in many elections of its cluster at once, each with a name. With one election for each task,
 * the tasks of a cluster can be spread over its nodes.
 *
 * <pre>{@code
 * ElectionNode node = Election.builder("orders")
 *         .node(self)                             // 1, 2 or 3
 *         .peers(peers)                           // "1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101"
 *         .data(directory)
 *         .security(Security.key(keyFile))        // made by "regente key"
 *         .preemption(Preemption.afterStable(Duration.ofSeconds(3)))  // a returning node gets its share back
 *         .buildNode()                            // instead of build()
 *         .start();
 *
 * for (String shard : shards) {
 *     node.election(shard)
 *             .spread()                           // each node is the preferred leader of its share
 *             .whileLeader(lead -> work(shard, lead))
 *             .open();                            // returns an Election
 * }
 * }</pre>
 *
 * <p>All elections share the node's connections, its heartbeat, its disk writes and its callback thread; each has a
 * state machine, a record of votes, a leadership and a token of its own, and the end or failure of one does not affect
 * the others. An election may be opened at any time and on the nodes in any order: a node on which it is not open
 * counts as down.
 *
 * <p>All elections have the cluster, peers, safety level, algorithm and timing settings of the node; each has its own
 * priority and preemption policy. Thread-safe.
 */
public final class ElectionNode implements AutoCloseable {
    /** The maximum number of elections that can be open on one node at the same time. */
    public static final int MOST_ELECTIONS = BundleWriter.MAX_ELECTIONS;

    final NamedElectionsNode<Election> node;

    ElectionNode(NamedElectionsNode<Election> node) {
        this.node = node;
    }

    /**
     * Starts the node: opens the data directory, listens on its port and connects to the peers. Open the elections
     * afterwards. A node can be started only once, and not after {@link #close}, but a failed start may be repeated.
     *
     * @return this
     * @throws ElectionStartException if the node cannot start; no thread or socket is left open
     */
    public ElectionNode start() throws ElectionStartException {
        node.start();
        return this;
    }

    /**
     * Returns a builder with which this node joins an election.
     *
     * @param name the name of the election, which must be the same on all nodes: 1 to 64 characters, none of them a
     *     control character
     */
    public NamedElectionBuilder election(String name) {
        if (name.isEmpty() || name.length() > 64 || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "the name of an election has 1 to 64 characters, none of them a control character");
        }
        return new NamedElectionBuilder(node, name);
    }

    /** Returns whether this node is running: it was started, and has neither stopped by itself nor been closed. */
    public boolean isRunning() {
        return node.isRunning();
    }

    /**
     * Explains the state of this node. The key of the result is {@code runs}, {@code halted} (with the elections whose
     * votes cannot be stored), {@code does-not-answer} (the event loop did not answer within a second),
     * {@code callback-stuck}, {@code task-stuck}, {@code stopped} or {@code not-started}. With {@code runs}, the detail {@code notOpenElsewhere}
     * lists the elections that {@linkplain Explanation#NOT_OPEN_ON wait for other nodes to open them}, if there are any.
     */
    public Explanation explain() {
        List<LocalElection> all = node.elections();
        return node.explain(() -> explain(all), all);
    }

    private static Explanation explain(List<LocalElection> all) {
        List<String> halted = all.stream()
                .filter(each -> each.requireDriver().isHalted())
                .map(each -> each.name)
                .toList();
        if (!halted.isEmpty()) {
            return Explanation.of(Explanation.HALTED).with("storage", "failed").with("elections", halted);
        }
        List<String> waiting = all.stream()
                .filter(each -> each.requireDriver().waitsToBeOpened())
                .map(each -> each.name)
                .toList();
        Explanation runs = Explanation.of("runs").with("elections", all.size());
        return waiting.isEmpty() ? runs : runs.with("notOpenElsewhere", waiting);
    }

    /**
     * Sends a request to every election that is open on this node, such as {@link ElectionRequest.Replace} after a lost
     * disk. Returns false if the node is not running.
     */
    public boolean request(ElectionRequest request) {
        boolean all = isRunning();
        for (Election election : elections()) {
            all &= election.control().request(request);
        }
        return all;
    }

    /** Returns the election that is open on this node under this name. */
    public Optional<Election> find(String name) {
        return node.findElectionHandle(name);
    }

    /** Returns all elections that are open on this node, in the order of their names. */
    public List<Election> elections() {
        return node.listElectionHandles();
    }

    /** Returns the configuration of this node. */
    public ElectionConfig config() {
        return node.config();
    }

    /** Returns the port on which this node listens. */
    public int port() {
        return node.requireGeneration().loop.port();
    }

    /**
     * Returns the state of the connection to each peer: {@code connected}, or the reason why there is no connection.
     * The map is empty if the node is not running.
     */
    public Map<NodeId, String> links() {
        return node.requireGeneration().loop.describeLinks();
    }

    /** Cuts the connections of this node, like a pulled cable, or restores them. For tests and demonstrations. */
    public void isolate(boolean isolated) {
        node.requireGeneration().loop.isolate(isolated);
    }

    /**
     * Releases every leadership of this node at once, and stops, as {@link Election#close} does for a single election.
     */
    @Override
    public void close() {
        node.close();
    }
}

package dev.regente.election;

import dev.regente.election.eligibility.CheckThreads;
import dev.regente.election.eligibility.EligibilityWatch;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.runtime.NamedElectionHost;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.election.storage.NodeStorage;
import dev.regente.election.storage.StorageException;
import dev.regente.election.storage.Store;
import dev.regente.election.tcp.MeshException;
import dev.regente.election.wire.BundleWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that takes part in many elections of its cluster at once, each with a name. With one election for each duty, the duties
 * of a cluster can be spread over its nodes.
 *
 * <pre>{@code
 * try (ElectionNode node = Election.builder("orders")
 *         .node(1)
 *         .peers("1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101")
 *         .data(Path.of("data/n1"))
 *         .buildNode()
 *         .start()) {
 *     for (String duty : duties) {
 *         node.election(duty).spread().onElected(lead -> begin(duty, lead)).onRevoked((lead, why) -> end(duty)).open();
 *     }
 *     ...
 * }
 * }</pre>
 *
 * <p>All elections share the node's connections, its heartbeat, its disk writes and its callback thread; each has a kernel,
 * a promise record, a lead and a token of its own, and the end or failure of one does not affect the others. An election may be
 * opened at any time and on the nodes in any order: a node on which it is not open counts as down.
 *
 * <p>All elections have the cluster, peers, safety level, algorithm and times of the node; each has its own priority and
 * preemption policy. Thread-safe.
 */
public final class ElectionNode implements AutoCloseable {
    /** The most elections that are open on one node at one time. */
    public static final int MOST_ELECTIONS = BundleWriter.MAX_ELECTIONS;

    private static final String CHANNEL = "elections";
    private static final String TABLE = "elections";

    private static final Logger LOG = LoggerFactory.getLogger(ElectionNode.class);

    /** With a register, a new one for each node. */
    private volatile ElectionConfig config;

    private final NodeStarter starter;
    private final Map<String, Election> open = new TreeMap<>();
    /** The values of {@link #open}, for code that must not allocate memory. */
    private volatile Election[] openElections = {};

    /** The eligibility check for all elections of this node, or null. */
    private final EligibilityWatch.@Nullable Check checkConfig;

    @Nullable
    NodeStorage storage;

    private @Nullable CheckThreads checkThreads;
    private Optional<EligibilityWatch> check = Optional.empty();

    ElectionNode(ElectionConfig config, EligibilityWatch.@Nullable Check question) {
        this.config = config;
        this.starter = new NodeStarter(config, new Parts());
        this.checkConfig = question;
    }

    /**
     * Opens the data directory, listens and connects. Elections are opened after that. Only one call may succeed, and none
     * after {@link #close}; after a failure it may be called again.
     *
     * @return this
     * @throws ElectionStartException if the node cannot start; nothing of it is left running
     */
    public ElectionNode start() throws ElectionStartException {
        config.advice().forEach(line -> LOG.warn("{}: {}", config.self(), line));
        starter.start("node");
        return this;
    }

    /** What runs on the node. */
    private final class Parts implements NodeStarter.Parts {
        @Override
        public void numbered(ElectionConfig numbered) {
            config = numbered;
        }

        @Override
        public NodeLoop create(NodeStorage opened, NodeLoop.Owner owner, @Nullable NodeLoop failed)
                throws StorageException, MeshException {
            opened.openTable(TABLE);
            NodeLoop created = new NodeLoop(
                    config.network(opened.identity(), true, Map.of("elections", "many"), null),
                    List.of(),
                    new NodeLoop.Sharing(CHANNEL, config.heartbeat().toNanos()),
                    owner,
                    failed);
            use(opened, created);
            return created;
        }

        @Override
        public void started() {
            continueElections();
        }

        @Override
        public void suspend() {
            for (Election election : openElections) {
                election.state().suspend();
            }
        }

        @Override
        public void stopped(String reason, boolean startsAgain) {
            long nanos = NanoClock.nanos();
            elections().forEach(election -> election.state().broken(reason, startsAgain, nanos));
        }

        @Override
        public boolean canStartAgain() {
            return true;
        }
    }

    /** Opens the elections of a failed node on the one that takes its place. On the loop. */
    private synchronized void continueElections() {
        NodeLoop running = running();
        open.forEach((name, election) -> {
            if (election.loop() == running) {
                return; // the application has opened it on this node already
            }
            try {
                if (config.leaseStore() != null) {
                    election.numbered(config.self());
                }
                election.continueOn(running, storage.row(name));
            } catch (StorageException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        });
    }

    private synchronized void use(NodeStorage opened, NodeLoop created) {
        storage = opened;
        checkThreads = checkThreads(created, config);
        check = Optional.ofNullable(checkConfig)
                .map(it -> new EligibilityWatch(
                        config.self().toString(), it, created.timers(), checkThreads, created::run));
    }

    /** Threads for the eligibility checks of a node, until the node ends. */
    static CheckThreads checkThreads(NodeLoop loop, ElectionConfig config) {
        CheckThreads threads = new CheckThreads("regente-" + config.self() + "-eligibility");
        loop.whenEnded(threads::shutDown);
        return threads;
    }

    /**
     * Returns a builder for this node's part in an election.
     *
     * @param name the same on all nodes; 1 to 64 characters, none of them a control character
     */
    public NamedElectionBuilder election(String name) {
        if (name.isEmpty() || name.length() > 64 || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "the name of an election has 1 to 64 characters, none of them a control" + " character");
        }
        return new NamedElectionBuilder(this, name);
    }

    synchronized Election open(String name, ElectionConfig itsConfig, Callbacks callbacks) {
        NodeLoop running = running();
        if (open.containsKey(name)) {
            throw new IllegalStateException("the election '" + name + "' is open on this node already");
        }
        if (open.size() >= MOST_ELECTIONS) {
            throw new IllegalStateException(MOST_ELECTIONS + " elections are open on this node, which is the most");
        }
        Store row;
        try {
            row = storage.row(name);
        } catch (StorageException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
        Election election = new Election(itsConfig, callbacks, name, this);
        if (!election.openOn(running, row) && !starter.startsAgain()) {
            throw new IllegalStateException("the node has stopped");
        }
        open.put(name, election);
        openElections = open.values().toArray(Election[]::new);
        return election;
    }

    /** The eligibility check for all elections of this node. */
    synchronized Optional<EligibilityWatch> check() {
        return check;
    }

    /** The threads for the checks of single elections. */
    synchronized CheckThreads checkThreads() {
        return checkThreads;
    }

    /** Ends one election on this node. */
    void close(Election election) {
        NodeLoop running = running();
        Future<Void> callbacks;
        synchronized (this) {
            if (!open.remove(election.kernelName(), election)) {
                return;
            }
            openElections = open.values().toArray(Election[]::new);
            // inside the lock: else the loop could open a new election of this name before it closes this one
            callbacks =
                    running.close((NamedElectionHost) election.host(), new ElectionAsk.Close(), election::markEnded);
        }
        running.awaitCallbacks(callbacks);
    }

    /** Whether this node was started and has not stopped, by itself or by {@link #close}. */
    public boolean isRunning() {
        NodeLoop running = starter.loop();
        return running != null && running.isRunning();
    }

    /**
     * Explains whether this node takes part: {@code runs}; or {@code halted} with the elections whose disk cannot be written,
     * {@code does-not-answer} if the event loop does not answer within a second, {@code stopped} or {@code not-started}.
     */
    public Explanation explain() {
        NodeLoop running = starter.loop();
        if (running == null) {
            return Explanation.of(starter.isClosed() ? "stopped" : "not-started");
        }
        List<Election> all = elections();
        Optional<List<String>> halted = running.query(() ->
                all.stream().filter(Election::isHalted).map(Election::name).toList());
        if (!running.isRunning()) {
            return Explanation.of("stopped");
        } else if (halted.isEmpty()) {
            return Explanation.of("does-not-answer");
        } else if (halted.get().isEmpty()) {
            return Explanation.of("runs").with("elections", all.size());
        }
        return Explanation.of("halted").with("storage", "failed").with("elections", halted.get());
    }

    /**
     * Sends a request to every election that is open here, such as {@link ElectionRequest.Replace} after a lost disk. Returns
     * false if the node does not run.
     */
    public boolean request(ElectionRequest request) {
        boolean all = isRunning();
        for (Election election : elections()) {
            all &= election.control().request(request);
        }
        return all;
    }

    /** Returns the election that is open here under this name. */
    public synchronized Optional<Election> find(String name) {
        return Optional.ofNullable(open.get(name));
    }

    /** Returns all elections that are open here, in the order of their names. */
    public synchronized List<Election> elections() {
        return List.copyOf(open.values());
    }

    /** Returns the configuration of this node. */
    public ElectionConfig config() {
        return config;
    }

    /** Returns the port on which this node listens. */
    public int port() {
        return running().port();
    }

    /** Returns the state of each peer's connection: {@code connected}, or why it is not. Empty if the node does not run. */
    public Map<NodeId, String> links() {
        return running().links();
    }

    /** Cuts the connections of this node, like a pulled cable, or restores them. For tests and demonstrations. */
    public void isolate(boolean isolated) {
        running().isolate(isolated);
    }

    private NodeLoop running() {
        NodeLoop running = starter.loop();
        if (running == null) {
            throw new IllegalStateException("the node was not started");
        }
        return running;
    }

    /**
     * Releases every lead of this node at once, calls the callbacks, and stops. Returns when all of that is done, unless called
     * from a callback. May be called more than once; a call before {@link #start} prevents the start.
     */
    @Override
    public void close() {
        NodeLoop running = starter.close();
        List<Election> all = elections();
        if (running != null) {
            running.stop(
                    () -> {
                        all.forEach(election -> election.host().requestNow(new ElectionAsk.Close()));
                        all.forEach(Election::markEnded);
                    },
                    all.stream().anyMatch(Election::isLeader) ? NodeLoop.LINGER_NANOS : 0);
        }
    }
}

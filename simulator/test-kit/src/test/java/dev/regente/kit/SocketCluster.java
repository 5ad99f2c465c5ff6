package dev.regente.kit;

import dev.regente.election.Algorithm;
import dev.regente.election.Attachment;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Lead;
import dev.regente.election.Safety;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Elections in this process over real sockets and disks. Applies the faults of a simulated schedule to them, and checks
 * S1 and S2.
 */
final class SocketCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final class Life {
        final Election election;
        final Attachment<Void> freezer;

        Life(Election election, Attachment<Void> freezer) {
            this.election = election;
            this.freezer = freezer;
        }
    }

    private record Link(int from, int to) {}

    private final int nodes;
    private final Algorithm algorithm;
    private final Safety safety;
    private final Path directory;
    private final FaultyNetwork network;
    private final Map<Integer, Life> lives = new ConcurrentHashMap<>();
    private final Map<Link, Integer> cuts =
            new TreeMap<>(java.util.Comparator.comparingInt(Link::from).thenComparingInt(Link::to));
    /** The nodes that crashed silently: their peers see no closed connection. */
    private final boolean[] silentlyDown;

    private final Map<Long, String> holders = new TreeMap<>();
    private final Map<Integer, Long> lastTokens = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();
    private int started;

    SocketCluster(int nodes, Algorithm algorithm, Safety safety, Path directory, long seed) throws IOException {
        this.nodes = nodes;
        this.algorithm = algorithm;
        this.safety = safety;
        this.directory = directory;
        this.network = FaultyNetwork.of(nodes, seed);
        this.silentlyDown = new boolean[nodes + 1];
    }

    // ------------------------------------------------------------------ nodes

    void start(int id, Duration heartbeat) throws ElectionStartException {
        if (lives.containsKey(id)) {
            return;
        }
        String life = "node " + id + ", life " + ++started;
        Attachment<Void> freezer = Attachment.of("freezer", new FreezeKernel(), new NoMessages());
        ElectionBuilder builder = Election.builder("generated")
                .node(id)
                .peers(network.peers(id))
                .algorithm(algorithm)
                .safety(safety)
                .heartbeat(heartbeat)
                .timeout(heartbeat.multipliedBy(5))
                .lease(heartbeat.multipliedBy(5))
                .data(directory.resolve("n" + id))
                .attach(freezer)
                .listener(event -> checkElected(id, life, event));
        silentlyDown[id] = false;
        applyFaults();
        lives.put(id, new Life(startOnceFree(builder), freezer));
    }

    /** Retries while the last life of this node still locks the disk: it may have been frozen when it was closed. */
    private static Election startOnceFree(ElectionBuilder builder) throws ElectionStartException {
        long start = System.nanoTime();
        while (true) {
            try {
                return builder.build().start();
            } catch (ElectionStartException e) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw e;
                }
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            }
        }
    }

    /** Ends a node like a killed process: no later message arrives, not even the release of its lead. */
    void crash(int id, boolean silent) {
        Life life = lives.remove(id);
        if (life == null) {
            return;
        }
        silentlyDown[id] = true;
        applyFaults();
        life.election.close();
        if (!silent) {
            silentlyDown[id] = false;
            // lost bytes reset the connections
            applyFaults();
        }
    }

    void freeze(int id, Duration time) {
        Life life = lives.get(id);
        if (life != null) {
            life.freezer.request(new FreezeKernel.Freeze(time));
        }
    }

    List<Integer> running() {
        return new ArrayList<>(new TreeMap<>(lives).keySet());
    }

    List<Integer> leaders() {
        return running().stream()
                .filter(id -> lives.get(id).election.isLeader())
                .toList();
    }

    // ------------------------------------------------------------------ links

    void cut(int from, int to) {
        cuts.merge(new Link(from, to), 1, Integer::sum);
        applyFaults();
    }

    void endCut(int from, int to) {
        cuts.computeIfPresent(new Link(from, to), (link, count) -> count == 1 ? null : count - 1);
        applyFaults();
    }

    void healAll() {
        cuts.clear();
        applyFaults();
    }

    private void applyFaults() {
        for (int from = 1; from <= nodes; from++) {
            for (int to = 1; to <= nodes; to++) {
                if (from != to) {
                    Direction direction = network.link(from, to).heal();
                    if (silentlyDown[from] || silentlyDown[to]) {
                        direction.blackHole();
                    } else if (cuts.containsKey(new Link(from, to))) {
                        direction.cut();
                    }
                }
            }
        }
    }

    // ------------------------------------------------------------------ checks

    private synchronized void checkElected(int id, String life, ElectionEvent event) {
        if (event.kind() != ElectionEvent.Kind.ELECTED) {
            return;
        }
        String first = holders.putIfAbsent(event.term(), life);
        if (first != null) {
            violations.add("token " + event.term() + " of " + life + " was that of " + first);
        }
        Long before = lastTokens.put(id, event.term());
        if (before != null && before >= event.term()) {
            violations.add("token " + event.term() + " of " + life + " comes after its token " + before);
        }
    }

    /**
     * Checks S2 without a common clock: if a node has a valid lead, then another node has one, and then the first still
     * has the same lead, both had one when the second was asked, because a lead that ended never becomes valid again.
     */
    void checkForTwoLeaders() {
        List<Integer> ids = running();
        for (int one : ids) {
            Optional<Lead> lead = leadOf(one);
            if (lead.isEmpty()) {
                continue;
            }
            for (int other : ids) {
                Optional<Lead> another = other == one ? Optional.empty() : leadOf(other);
                if (another.isPresent() && leadOf(one).equals(lead)) {
                    addViolation("two leaders at one instant: node " + one + " with token "
                            + lead.get().token() + " and node " + other + " with token "
                            + another.get().token());
                }
            }
        }
    }

    private Optional<Lead> leadOf(int id) {
        Life life = lives.get(id);
        return life == null ? Optional.empty() : life.election.lead();
    }

    private synchronized void addViolation(String violation) {
        violations.add(violation);
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    synchronized int leadsBegun() {
        return holders.size();
    }

    /** Whether all nodes run and agree on a leader, which leads. */
    boolean allAgree() {
        if (lives.size() < nodes) {
            return false;
        }
        Optional<NodeId> leader = lives.get(1).election.leadership().leader();
        return leader.isPresent()
                && lives.values().stream()
                        .allMatch(life -> life.election.leadership().leader().equals(leader))
                && leaders().equals(List.of(leader.get().number()));
    }

    String describe() {
        StringBuilder states = new StringBuilder();
        new TreeMap<>(lives)
                .forEach((id, life) -> states.append("n")
                        .append(id)
                        .append(": ")
                        .append(life.election.explain())
                        .append('\n'));
        return states.toString();
    }

    @Override
    public void close() {
        lives.values().forEach(life -> life.election.close());
        network.close();
    }

    /** The codec of a kernel that sends no messages. */
    private static final class NoMessages implements MessageCodec<Void> {
        @Override
        public byte[] encode(Void message) {
            throw new IllegalStateException("nothing is said");
        }

        @Override
        public Void decode(byte[] bytes) {
            throw new IllegalStateException("nothing is said");
        }
    }
}

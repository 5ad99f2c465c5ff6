package dev.regente.sim.sales;

import static dev.regente.sim.sales.SalesClusterSimulation.ELECTION;
import static dev.regente.sim.sales.SalesClusterSimulation.REPLICA;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.NonVoting;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Does for simulated sales nodes what the server and its operator do around the kernels. The server tells its replica
 * when the election admits the disk, and when it finds an old copy. On an empty disk, the operator either runs
 * {@code regente node replace} or just starts the server, and then follows the advice of a node that may not vote.
 */
final class ServerProcesses implements Checker {
    private static final long POLL_NANOS = 20_000_000;
    /** How long the operator watches a node wait, while all nodes run, before forcing its replacement. */
    private static final long PATIENCE_NANOS = 1_000_000_000;

    private static final Set<NonVoting.Cause> ENDED_BY_FORCE = EnumSet.of(
            NonVoting.Cause.RESTORED_AMONG_TWO,
            NonVoting.Cause.REPLACES_AMONG_TWO,
            NonVoting.Cause.RESTORED_ONLY_VOTER);

    private final Simulation simulation;
    private final long lastFaultNanos;
    private final boolean protectsWrites;
    /** The nodes that run {@code node replace} instead of the server, with the request of that command. */
    private final Map<NodeId, ElectionAsk.Replace> replacements = new TreeMap<>();

    private final Map<NodeId, Long> advisedToForceSince = new TreeMap<>();

    /**
     * Creates the processes of one run.
     *
     * @param protectsWrites false only to show what the wait among two voters prevents
     */
    ServerProcesses(Simulation simulation, long lastFaultNanos, boolean protectsWrites) {
        this.simulation = simulation;
        this.lastFaultNanos = lastFaultNanos;
        this.protectsWrites = protectsWrites;
    }

    void start() {
        simulation.announceSessions(ELECTION, ElectionAsk.Session::new);
        simulation.watch(this).at(POLL_NANOS, this::poll);
    }

    boolean runsReplace(NodeId node) {
        return replacements.containsKey(node);
    }

    static Optional<TermRecord> readRecord(World world, NodeId node) {
        List<Value> records = world.disk(node).durable(ELECTION, TermRecord.STORE);
        return records.isEmpty()
                ? Optional.empty()
                : Optional.of(TermRecord.fromValue(records.get(records.size() - 1)));
    }

    private ElectionKernel findElection(NodeId node) {
        return simulation.kernel(node, ELECTION, ElectionKernel.class);
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (ReplicaChecker.isDiskLoss(occurrence)) {
            onDiskLost(node);
        } else if (ELECTION.equals(occurrence.part()) && occurrence.kind() == Occurrence.Kind.STARTED) {
            onStarted(node, occurrence.index());
        } else if (ELECTION.equals(occurrence.part())
                && occurrence.explanations().stream()
                        .anyMatch(each -> each.key().equals(ElectionKernel.RETURNED_FROM_COPY))) {
            reportOldCopy(node, occurrence.index());
        }
    }

    private void onDiskLost(NodeId node) {
        if (simulation.choices().choose("operator/empty-disk", 2) == 0) {
            replacements.put(node, new ElectionAsk.Replace(false));
        } else {
            replacements.remove(node);
        }
    }

    private void onStarted(NodeId node, long eventIndex) {
        if (protectsWrites) {
            simulation.deliverRequestNow(node, ELECTION, new ElectionAsk.ProtectWrites());
        }
        if (runsReplace(node)) {
            simulation.deliverRequestNow(node, ELECTION, replacements.get(node));
        } else if (findElection(node).termRecord().disk().returned()) {
            reportOldCopy(node, eventIndex);
        }
    }

    private void reportOldCopy(NodeId node, long eventIndex) {
        if (!runsReplace(node)) {
            simulation.deliverRequestNow(node, REPLICA, new ReplicaRequest.RestoredFromCopy(eventIndex));
        }
    }

    private void poll(Simulation sim) {
        for (NodeId node : sim.nodes()) {
            if (sim.isUp(node) && !sim.isPaused(node)) {
                pollNode(node, findElection(node));
            }
        }
        sim.at(sim.now() + POLL_NANOS, this::poll);
    }

    private void pollNode(NodeId node, ElectionKernel election) {
        NonVoting obstacle = election.findObstacle();
        NonVoting.Cause cause = obstacle == null ? null : obstacle.cause();
        boolean mayVote = obstacle == null && election.hasVote();
        if (!ENDED_BY_FORCE.contains(cause)) {
            advisedToForceSince.remove(node);
        } else if (isTimeToForce(node)) {
            replacements.put(node, new ElectionAsk.Replace(true));
            restart(node);
        }
        if (runsReplace(node)) {
            boolean isDone = mayVote || (obstacle == null && election.memberList() != null);
            if (isDone && readRecord(simulation, node).equals(Optional.of(election.termRecord()))) {
                replacements.remove(node);
                restart(node);
            }
        } else if (cause == NonVoting.Cause.UNKNOWN) {
            replacements.put(node, new ElectionAsk.Replace(false));
            restart(node);
        } else if (mayVote
                && SalesClusterSimulation.findReplica(simulation, node).awaitsAdmission()) {
            simulation.deliverRequestNow(node, REPLICA, new ReplicaRequest.Admitted());
        }
    }

    /** The advice is to start all nodes first, and to force the replacement only if the node still waits then. */
    private boolean isTimeToForce(NodeId node) {
        boolean allAnswer = simulation.now() >= lastFaultNanos
                && simulation.nodes().stream()
                        .allMatch(each ->
                                each.equals(node) || (simulation.connected(node, each) && !simulation.isPaused(each)));
        if (!allAnswer) {
            advisedToForceSince.remove(node);
            return false;
        }
        return simulation.now() - advisedToForceSince.computeIfAbsent(node, any -> simulation.now()) >= PATIENCE_NANOS;
    }

    private void restart(NodeId node) {
        advisedToForceSince.remove(node);
        simulation.crash(node, false);
        simulation.restart(node);
    }
}

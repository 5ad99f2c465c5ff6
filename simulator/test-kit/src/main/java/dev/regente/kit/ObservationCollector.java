package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.run.LiveFaultInjector;
import dev.regente.sim.run.ScenarioRun;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects the {@link Observation}s of one simulation run from its events: the notable situations that occurred, such
 * as a crash of the leader.
 */
final class ObservationCollector implements Checker {

    private final long timeoutNanos;
    private final Set<Observation> seen = EnumSet.noneOf(Observation.class);
    private final Map<List<NodeId>, Long> cutSince = new HashMap<>();
    private final Map<NodeId, Integer> unfinishedWrites = new HashMap<>();
    private Supplier<Optional<NodeId>> leaders = Optional::empty;

    /** The node that was the leader before the current event. */
    private Optional<NodeId> leader = Optional.empty();

    private Optional<NodeId> firstLeader = Optional.empty();

    ObservationCollector(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** Starts to observe the simulation that the given fault injector acts on. */
    void startObserving(LiveFaultInjector run) {
        leaders = run.leader();
        run.simulation().watch(this);
    }

    Observations observations(ScenarioRun.Outcome outcome) {
        if (outcome.judgedGuarantees().contains("L1")) {
            seen.add(Observation.LIVENESS_JUDGED);
        }
        return new Observations(seen, true);
    }

    /** Records the situations that one simulated event shows. The simulator calls this method after each event. */
    @Override
    public void after(Occurrence occurrence, World world) {
        switch (occurrence.kind()) {
            case CRASHED -> recordCrash(occurrence.node());
            case PAUSED -> recordFault();
            case DISK -> seen.add(Observation.FAULT);
            case NETWORK -> recordLinkChanges(world);
            case DURABLE, PERSIST_FAILED -> unfinishedWrites.merge(occurrence.node(), -1, Integer::sum);
            default -> {}
        }
        if (!occurrence.written().isEmpty()) {
            unfinishedWrites.merge(occurrence.node(), occurrence.written().size(), Integer::sum);
        }
        if (isResult(occurrence)) {
            seen.add(Observation.RESULT);
        }
        if (!occurrence.notices().isEmpty() || occurrence.kind() == Occurrence.Kind.CRASHED) {
            updateLeader(occurrence);
        }
    }

    /** Returns whether the application under test, rather than the election, published an output event. */
    private static boolean isResult(Occurrence occurrence) {
        return !occurrence.notices().isEmpty()
                && occurrence.part() != null
                && !occurrence.part().equals(LeaderView.PART)
                && !occurrence.notices().stream().allMatch(SimulatedLeaderTask.Request.class::isInstance);
    }

    private void updateLeader(Occurrence occurrence) {
        leader = leaders.get();
        firstLeader = firstLeader.or(() -> leader);
        if (leader.isPresent() && !leader.equals(firstLeader)) {
            seen.add(Observation.LEADER_CHANGE);
            if (isResult(occurrence)) {
                seen.add(Observation.RESULT_AFTER_FAILOVER);
            }
        }
    }

    private void recordFault() {
        seen.add(Observation.FAULT);
        if (leader.isEmpty()) {
            seen.add(Observation.FAULT_DURING_ELECTION);
        }
    }

    private void recordCrash(NodeId node) {
        recordFault();
        if (leader.equals(Optional.of(node))) {
            seen.add(Observation.LEADER_CRASH);
        }
        if (unfinishedWrites.getOrDefault(node, 0) > 0) {
            seen.add(Observation.CRASH_DURING_WRITE);
        }
        unfinishedWrites.remove(node);
    }

    private void recordLinkChanges(World world) {
        for (NodeId from : world.nodes()) {
            for (NodeId to : world.nodes()) {
                List<NodeId> link = List.of(from, to);
                Long since = cutSince.get(link);
                Long oppositeSince = cutSince.get(List.of(to, from));
                if (since != null
                        && oppositeSince != null
                        && world.now() - Math.max(since, oppositeSince) > timeoutNanos) {
                    seen.add(Observation.LONG_PARTITION);
                }
                if (from.equals(to) || world.passes(from, to)) {
                    cutSince.remove(link);
                } else if (cutSince.putIfAbsent(link, world.now()) == null) {
                    recordFault();
                }
            }
        }
    }
}

package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.run.LiveFaults;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Collects the {@link Observation}s of one run from its events. */
final class Observer implements Checker {

    private final long timeoutNanos;
    private final Set<Observation> seen = EnumSet.noneOf(Observation.class);
    private final Map<List<NodeId>, Long> cutSince = new HashMap<>();
    private final Map<NodeId, Integer> unfinishedWrites = new HashMap<>();
    private Supplier<Optional<NodeId>> leaders = Optional::empty;

    /** The leader before the present event. */
    private Optional<NodeId> leader = Optional.empty();

    private Optional<NodeId> firstLeader = Optional.empty();

    Observer(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    void start(LiveFaults run) {
        leaders = run.leader();
        run.simulation().watch(this);
    }

    Observations observations() {
        return new Observations(seen, true);
    }

    @Override
    public void after(Occurrence o, World world) {
        switch (o.kind()) {
            case CRASHED -> crashed(o.node());
            case PAUSED -> faultBegins();
            case DISK -> seen.add(Observation.FAULT);
            case NETWORK -> linksChanged(world);
            case DURABLE, PERSIST_FAILED -> unfinishedWrites.merge(o.node(), -1, Integer::sum);
            default -> {}
        }
        if (!o.written().isEmpty()) {
            unfinishedWrites.merge(o.node(), o.written().size(), Integer::sum);
        }
        if (isResult(o)) {
            seen.add(Observation.RESULT);
        }
        if (!o.notices().isEmpty() || o.kind() == Occurrence.Kind.CRASHED) {
            leaderMayHaveChanged(o);
        }
    }

    private static boolean isResult(Occurrence o) {
        return !o.notices().isEmpty() && o.part() != null && !o.part().equals(LeaderView.PART);
    }

    private void leaderMayHaveChanged(Occurrence o) {
        leader = leaders.get();
        firstLeader = firstLeader.or(() -> leader);
        if (leader.isPresent() && !leader.equals(firstLeader)) {
            seen.add(Observation.LEADER_CHANGE);
            if (isResult(o)) {
                seen.add(Observation.RESULT_AFTER_FAILOVER);
            }
        }
    }

    private void faultBegins() {
        seen.add(Observation.FAULT);
        if (leader.isEmpty()) {
            seen.add(Observation.FAULT_DURING_ELECTION);
        }
    }

    private void crashed(NodeId node) {
        faultBegins();
        if (leader.equals(Optional.of(node))) {
            seen.add(Observation.LEADER_CRASH);
        }
        if (unfinishedWrites.getOrDefault(node, 0) > 0) {
            seen.add(Observation.CRASH_DURING_WRITE);
        }
        unfinishedWrites.remove(node);
    }

    private void linksChanged(World world) {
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
                    faultBegins();
                }
            }
        }
    }
}

package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.run.LiveFaults;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Decides when a fault happens, and to which node, by watching the run. Faults come in incidents: the first one mostly hits the leader,
 * and each further one waits for a moment of the recovery at which bugs are likely. Times drawn blindly seldom meet such a moment,
 * which lasts about a millisecond.
 */
final class FaultAim implements Checker {

    private static final long MICRO = 1_000;
    private static final long MS = 1_000_000;
    private static final Set<FaultKind> RESTARTS =
            EnumSet.of(FaultKind.CRASH, FaultKind.LOST_DISK, FaultKind.RESTORED_DISK);

    /**
     * @param kinds the kinds of fault that are aimed
     * @param busyNanos the moment by which all faults have ended
     * @param endsInLastingCut whether the incidents end early, and one cut lasts for the rest of that time
     */
    record Plan(List<FaultKind> kinds, long busyNanos, boolean endsInLastingCut) {}

    /** A moment that a fault waits for. The fault hits the node on which it happens. */
    private enum Moment {
        /** A node sends messages while nobody leads. */
        ELECTION,
        /** A node has begun a write, such as that of a vote. */
        WRITE,
        /** A write is durable, so the messages that waited for it have just left. */
        WRITTEN,
        ELECTED,
        /** A leader has not renewed its lease in time. */
        LEASE_END,
        /** The application has published a result, such as the answer to a client. */
        RESULT
    }

    private final Plan plan;
    private final LiveFaults run;
    private final Simulation simulation;
    private final Choices.Stream draw;
    private final FaultShapes shapes;
    private final long failoverNanos;
    private final long incidentsUntilNanos;
    private final long longestGapNanos;
    private final List<Fault> faults = new ArrayList<>();

    /** The moments that the next fault waits for; empty between incidents. */
    private List<Moment> awaited = List.of();

    private int skips;
    private int faultsLeft;

    FaultAim(Plan plan, Scenario scenario, LiveFaults run) {
        this.plan = plan;
        this.run = run;
        this.simulation = run.simulation();
        this.draw = Choices.unrecorded(scenario.seed()).stream("aim");
        this.shapes = new FaultShapes(scenario, draw);
        this.failoverNanos =
                scenario.cluster().timeoutNanos() + scenario.cluster().leaseNanos();
        this.incidentsUntilNanos = plan.endsInLastingCut() ? plan.busyNanos() / 4 : plan.busyNanos();
        this.longestGapNanos = Math.min(incidentsUntilNanos / 2, failoverNanos * (1L << draw.choose(4)) / 2);
    }

    /** Schedules the first incident; call it before the run begins. */
    void start() {
        if (plan.kinds().isEmpty()) {
            return;
        }
        if (plan.kinds().contains(FaultKind.RESTORED_DISK)) {
            simulation.keepDiskHistory();
        }
        simulation.watch(this);
        if (draw.choose(5) == 0) {
            faultsLeft = 3; // the first election is an incident too
            awaitMoment();
        } else {
            simulation.at(
                    Math.min(incidentsUntilNanos / 2, draw.between(failoverNanos / 2, failoverNanos)),
                    s -> beginIncident());
        }
        if (plan.endsInLastingCut()) {
            simulation.at(
                    incidentsUntilNanos + Math.min(failoverNanos, plan.busyNanos() / 10),
                    s -> add(shapes.lastingCut(plan.kinds(), leaderOrAny(), soon(0), plan.busyNanos())));
        }
    }

    /** The faults so far. A scenario with these faults repeats the run. */
    List<Fault> faults() {
        return faults;
    }

    private void beginIncident() {
        faultsLeft = 1 + draw.choose(4);
        strike(draw.choose(3) == 0 ? shapes.anyNode() : leaderOrAny(), 0);
    }

    private NodeId leaderOrAny() {
        return run.leader().get().orElseGet(shapes::anyNode);
    }

    private void strike(NodeId node, long delayNanos) {
        awaited = List.of();
        long at = soon(delayNanos);
        if (at + 2 * MS >= incidentsUntilNanos) {
            return;
        }
        FaultKind kind = plan.kinds().get(draw.choose(plan.kinds().size()));
        long end = incidentsUntilNanos - MS;
        add(shapes.draw(kind, node, at, end));
        if (plan.kinds().contains(FaultKind.PARTITION) && RESTARTS.contains(kind) && draw.choose(2) == 0) {
            // the node comes back among nodes that do not hear the leader, and may have forgotten what it promised
            add(shapes.regroup(leaderOrAny(), at, end));
        }
        if (--faultsLeft > 0) {
            awaitMoment();
        } else {
            scheduleIncident();
        }
    }

    private void scheduleIncident() {
        simulation.at(simulation.now() + draw.between(0, longestGapNanos), s -> beginIncident());
    }

    /** Waits for one of two kinds of moment, because a system may lack one kind; gives up after a failover. */
    private void awaitMoment() {
        Moment[] all = Moment.values();
        awaited = List.of(all[draw.choose(all.length)], all[draw.choose(all.length)]);
        skips = draw.choose(2) * draw.choose(4);
        int faultsBefore = faults.size();
        simulation.at(simulation.now() + failoverNanos, s -> {
            if (faults.size() == faultsBefore && !awaited.isEmpty()) {
                awaited = List.of();
                beginIncident();
            }
        });
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.part() != null && awaited.stream().anyMatch(moment -> isAt(moment, o)) && skips-- == 0) {
            long delay = draw.choose(2) * draw.between(0, MS * (1L << draw.choose(6)));
            strike(draw.choose(4) == 0 ? shapes.anyNode() : o.node(), delay);
        }
    }

    private boolean isAt(Moment moment, Occurrence o) {
        return switch (moment) {
            case ELECTION -> !o.sent().isEmpty() && run.leader().get().isEmpty();
            case WRITE -> !o.written().isEmpty();
            case WRITTEN -> o.kind() == Occurrence.Kind.DURABLE;
            case ELECTED -> o.notices().stream().anyMatch(ElectionNotice.Elected.class::isInstance);
            case LEASE_END ->
                o.notices().stream()
                        .anyMatch(notice ->
                                notice instanceof ElectionNotice.AtRisk || notice instanceof ElectionNotice.Revoked);
            case RESULT -> !o.part().equals(LeaderView.PART) && !o.notices().isEmpty();
        };
    }

    /** Returns a whole microsecond after this delay, which is easier to read in a counterexample. */
    private long soon(long delayNanos) {
        return ((simulation.now() + delayNanos) / MICRO + 1) * MICRO;
    }

    private void add(List<Fault> more) {
        faults.addAll(more);
        more.forEach(run.schedule());
    }
}

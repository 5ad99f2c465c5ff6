package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.run.LiveFaultInjector;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Watches a simulation run and injects faults at critical moments. Faults come in bursts called incidents: the first
 * fault usually hits the leader, and each further one waits for a step of the recovery at which bugs are likely.
 * Uniformly random times would rarely hit such a step, which lasts about a millisecond.
 */
final class FaultInjector implements Checker {

    private static final long MICRO = 1_000;
    private static final long MS = 1_000_000;
    private static final Set<FaultKind> RESTARTS =
            EnumSet.of(FaultKind.CRASH, FaultKind.LOST_DISK, FaultKind.RESTORED_DISK);

    /**
     * The settings of the fault injection for one scenario.
     *
     * @param kinds the kinds of fault to inject
     * @param faultsEndNanos the moment by which all faults have ended
     * @param endsInLastingCut whether the incidents stop early, and one network cut lasts until {@code faultsEndNanos}
     */
    record Plan(List<FaultKind> kinds, long faultsEndNanos, boolean endsInLastingCut) {}

    /** A kind of event that triggers the next fault. The fault usually hits the node on which the event happens. */
    private enum Trigger {
        /** A node sends messages while there is no leader. */
        ELECTION,
        /** A node has started a disk write, for example to store a vote. */
        WRITE,
        /** A write has become durable, so the messages that waited for it have just been sent. */
        WRITTEN,
        ELECTED,
        /** A leader has not renewed its lease in time. */
        LEASE_END,
        /** The application has published a result, such as the answer to a client. */
        RESULT
    }

    private final Plan plan;
    private final LiveFaultInjector run;
    private final Simulation simulation;
    private final Choices.Stream draw;
    private final FaultGenerator generator;
    private final long failoverNanos;
    private final long incidentsUntilNanos;
    private final long maxIncidentSpacingNanos;
    private final List<Fault> faults = new ArrayList<>();

    /** The triggers that the next fault waits for. The list is empty between incidents. */
    private List<Trigger> awaited = List.of();

    /** How many matching events are let pass before the next fault is injected. */
    private int skips;

    private int faultsLeft;

    FaultInjector(Plan plan, Scenario scenario, LiveFaultInjector run) {
        this.plan = plan;
        this.run = run;
        this.simulation = run.simulation();
        this.draw = Choices.unrecorded(scenario.seed()).stream("aim");
        this.generator = new FaultGenerator(scenario, draw);
        this.failoverNanos =
                scenario.cluster().timeoutNanos() + scenario.cluster().leaseNanos();
        this.incidentsUntilNanos = plan.endsInLastingCut() ? plan.faultsEndNanos() / 4 : plan.faultsEndNanos();
        this.maxIncidentSpacingNanos = Math.min(incidentsUntilNanos / 2, failoverNanos * (1L << draw.choose(4)) / 2);
    }

    /** Schedules the first incident. Must be called before the run begins. */
    void start() {
        if (plan.kinds().isEmpty()) {
            return;
        }
        if (plan.kinds().contains(FaultKind.RESTORED_DISK)) {
            simulation.keepDiskHistory();
        }
        simulation.watch(this);
        if (draw.choose(5) == 0) {
            // Treat the initial election as an incident, so that faults also hit the cluster's startup.
            faultsLeft = 3;
            chooseNextTrigger();
        } else {
            simulation.at(
                    Math.min(incidentsUntilNanos / 2, draw.between(failoverNanos / 2, failoverNanos)),
                    s -> beginIncident());
        }
        if (plan.endsInLastingCut()) {
            simulation.at(
                    incidentsUntilNanos + Math.min(failoverNanos, plan.faultsEndNanos() / 10),
                    s -> scheduleFaults(generator.generateLongCut(
                            plan.kinds(),
                            chooseLeaderOrRandomNode(),
                            computeTimeAfterDelay(0),
                            plan.faultsEndNanos())));
        }
    }

    /** Returns the faults injected so far. A scenario that lists these faults reproduces the run. */
    List<Fault> faults() {
        return faults;
    }

    private void beginIncident() {
        faultsLeft = 1 + draw.choose(4);
        injectFault(draw.choose(3) == 0 ? generator.randomNode() : chooseLeaderOrRandomNode(), 0);
    }

    private NodeId chooseLeaderOrRandomNode() {
        return run.leader().get().orElseGet(generator::randomNode);
    }

    private void injectFault(NodeId node, long delayNanos) {
        awaited = List.of();
        long at = computeTimeAfterDelay(delayNanos);
        if (at + 2 * MS >= incidentsUntilNanos) {
            return;
        }
        FaultKind kind = plan.kinds().get(draw.choose(plan.kinds().size()));
        long end = incidentsUntilNanos - MS;
        scheduleFaults(generator.generate(kind, node, at, end));
        if (plan.kinds().contains(FaultKind.PARTITION) && RESTARTS.contains(kind) && draw.choose(2) == 0) {
            // The node restarts among nodes that cannot reach the leader, and may have forgotten its vote.
            scheduleFaults(generator.healAndRepartition(chooseLeaderOrRandomNode(), at, end));
        }
        if (--faultsLeft > 0) {
            chooseNextTrigger();
        } else {
            scheduleIncident();
        }
    }

    private void scheduleIncident() {
        simulation.at(simulation.now() + draw.between(0, maxIncidentSpacingNanos), s -> beginIncident());
    }

    /**
     * Chooses the events that will trigger the next fault. It draws two kinds of event, because the system under test
     * may never produce a particular kind. If no fault is triggered within the duration of a failover, a new incident
     * begins.
     */
    private void chooseNextTrigger() {
        Trigger[] all = Trigger.values();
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

    /** Called after each simulated event. Injects the next fault if the event matches an awaited trigger. */
    @Override
    public void after(Occurrence occurrence, World world) {
        if (occurrence.part() != null
                && awaited.stream().anyMatch(moment -> matchesTrigger(moment, occurrence))
                && skips-- == 0) {
            long delay = draw.choose(2) * draw.between(0, MS * (1L << draw.choose(6)));
            injectFault(draw.choose(4) == 0 ? generator.randomNode() : occurrence.node(), delay);
        }
    }

    private boolean matchesTrigger(Trigger moment, Occurrence occurrence) {
        return switch (moment) {
            case ELECTION -> !occurrence.sent().isEmpty() && run.leader().get().isEmpty();
            case WRITE -> !occurrence.written().isEmpty();
            case WRITTEN -> occurrence.kind() == Occurrence.Kind.DURABLE;
            case ELECTED -> occurrence.notices().stream().anyMatch(ElectionNotice.Elected.class::isInstance);
            case LEASE_END ->
                occurrence.notices().stream()
                        .anyMatch(notice ->
                                notice instanceof ElectionNotice.AtRisk || notice instanceof ElectionNotice.Revoked);
            case RESULT ->
                !occurrence.part().equals(LeaderView.PART)
                        && !occurrence.notices().isEmpty();
        };
    }

    /**
     * Returns the current time plus {@code delayNanos}, rounded up to a whole microsecond so that counterexamples are
     * easier to read.
     */
    private long computeTimeAfterDelay(long delayNanos) {
        return ((simulation.now() + delayNanos) / MICRO + 1) * MICRO;
    }

    private void scheduleFaults(List<Fault> more) {
        faults.addAll(more);
        more.forEach(run.schedule());
    }
}

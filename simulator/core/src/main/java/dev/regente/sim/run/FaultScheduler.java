package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.property.PropositionEvaluator;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import dev.regente.sim.scenario.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Applies the faults of a scenario to a simulated run: at their scheduled times, when their conditions become true, or
 * at random. Each fault has its own stream of random numbers, which is named after the fault's position in the
 * scenario: {@code fault/0}, {@code fault/1} and so on.
 */
final class FaultScheduler implements Checker {
    private static final class ConditionalFault {
        final Fault.When fault;
        final Choices.Stream choices;
        boolean heldBefore;
        NodeId previousNode;
        int count;
        boolean happened;

        ConditionalFault(Fault.When fault, Choices.Stream choices) {
            this.fault = fault;
            this.choices = choices;
        }

        String explainWhyMissed(long endNanos) {
            if (count >= fault.nth()) {
                return describeEarlyEnd(endNanos);
            }
            return count == 0
                    ? fault.what() + " never came true"
                    : fault.what() + " came true only " + count + " of the required " + fault.nth() + " times";
        }
    }

    /** A fault of the scenario, and the time at which it is due. */
    private record Timed(Fault fault, long atNanos) {}

    private record Applied(Fault fault, FaultEffect effect) {}

    private final boolean legacy;
    private final Simulation simulation;
    private final PropositionEvaluator propositions;
    private final MessageFaultInterceptor messages;
    private final FaultApplier effects;
    private final List<ConditionalFault> conditional = new ArrayList<>();
    private final List<Fault> randomFaults = new ArrayList<>();
    private final List<Timed> timed = new ArrayList<>();
    private final List<Applied> applied = new ArrayList<>();
    private final List<LeaderTargetObserver> observers = new ArrayList<>();
    private long lastFaultNanos;
    /** Says what happens at {@link #lastFaultNanos}; null if there is no fault. */
    private Supplier<String> lastFault;

    FaultScheduler(
            Scenario scenario,
            Simulation simulation,
            SystemRun system,
            PropositionEvaluator propositions,
            Assumptions assumptions) {
        this.simulation = simulation;
        this.propositions = propositions;
        this.legacy = LibrarySettings.hasLegacyVerdicts(scenario.cluster());
        this.messages = new MessageFaultInterceptor(simulation, scenario.cluster(), assumptions, this::recordFirstHit);
        this.effects = new FaultApplier(simulation, system, assumptions, messages, scenario.cluster());
    }

    private void recordFaultEnd(long nanos, Supplier<String> description) {
        if (nanos >= lastFaultNanos) {
            lastFaultNanos = nanos;
            lastFault = description;
        }
    }

    /** @param scheduled the fault as the scenario lists it, which may wrap {@code fault} */
    private void recordFaultEnd(long nanos, Fault scheduled, Fault fault) {
        recordFaultEnd(
                nanos, () -> (fault.endNanos() > fault.atNanos() ? "the end of " : "the time of ") + scheduled.text());
    }

    private void recordFirstHit(FaultEffect effect) {
        recordFaultEnd(
                simulation.now(),
                () -> "the first message hit by "
                        + applied.stream()
                                .filter(each -> each.effect().equals(effect))
                                .map(each -> each.fault().text())
                                .findFirst()
                                .orElse("a random fault"));
    }

    /** Says from which fault the deadlines of written expectations count; empty if there is none. */
    Optional<String> describeDeadlinesBegin() {
        return Optional.ofNullable(deadlinesBeginNanos() == lastFaultNanos ? lastFault : null)
                .map(fault -> "the deadline counts from " + Trace.seconds(lastFaultNanos, 3) + " s, " + fault.get());
    }

    /** Returns the random faults that have happened so far, each converted to a fault with a fixed time. */
    List<Fault> randomFaults() {
        return List.copyOf(randomFaults);
    }

    /** Returns the faults that did not happen in a run that ended at the given moment. */
    List<MissedFault> findMissedFaults(long endNanos) {
        List<MissedFault> missed = new ArrayList<>();
        for (Applied each : applied) {
            String why = each.effect().explainMiss();
            if (why != null && each.fault().atNanos() <= endNanos) {
                missed.add(new MissedFault(each.fault(), why));
            }
        }
        for (Timed each : timed) {
            if (each.atNanos() > endNanos) {
                missed.add(new MissedFault(each.fault(), describeEarlyEnd(endNanos)));
            }
        }
        for (ConditionalFault each : conditional) {
            if (!each.happened) {
                missed.add(new MissedFault(each.fault, each.explainWhyMissed(endNanos)));
            }
        }
        return missed;
    }

    private static String describeEarlyEnd(long endNanos) {
        return "the run ended at " + Units.formatDuration(endNanos)
                + " (set by the key until), before the fault was due";
    }

    /**
     * Returns the virtual time at which the last fault ends, as far as it is known now. The time can still move later,
     * for example when the condition of a fault becomes true.
     */
    long lastFaultEndNanos() {
        return Math.max(lastFaultNanos, messages.lastHitNanos());
    }

    /** Like {@link #lastFaultEndNanos}, for written expectations: a lasting message fault counts only with its first hit. */
    long deadlinesBeginNanos() {
        return legacy ? lastFaultEndNanos() : lastFaultNanos;
    }

    /** Returns the virtual time at which the latest fault so far began; negative before the first one. */
    long lastFaultStartNanos() {
        return effects.lastStartNanos();
    }

    /** Returns whether a node or disk was made slow or faulty with no time set for its repair. */
    boolean hasLastingImpairment() {
        return effects.hasLastingImpairment();
    }

    void addObserver(LeaderTargetObserver observer) {
        observers.add(observer);
    }

    void schedule(List<Fault> faults) {
        if (faults.stream().anyMatch(FaultScheduler::restoresDisks)) {
            simulation.keepDiskHistory();
        }
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            Choices.Stream choices = simulation.choices().stream("fault/" + i);
            if (fault instanceof Fault.Drawn drawn) {
                long moment = choices.between(drawn.fromNanos(), drawn.toNanos());
                timed.add(new Timed(fault, moment));
                recordFaultEnd(moment + drawn.then().endNanos(), fault, drawn.then());
                simulation.at(moment, s -> apply(fault, drawn.then(), choices));
                continue;
            }
            if (fault instanceof Fault.When when) {
                conditional.add(new ConditionalFault(when, choices));
                continue;
            }
            recordFaultEnd(fault.endNanos(), fault, fault);
            timed.add(new Timed(fault, fault.atNanos()));
            if (fault instanceof Fault.Every every) {
                applied.add(new Applied(
                        fault,
                        new RandomFaultInjector(simulation, effects, every, choices, randomFaults::add).schedule()));
            } else if (fault.atNanos() == 0 && affectsMessages(fault) && !fault.namesLeader()) {
                // Apply the fault at once, before the nodes start and send their first messages.
                apply(fault, fault, choices);
            } else {
                simulation.at(fault.atNanos(), s -> apply(fault, fault, choices));
            }
        }
    }

    /** Schedules one more fault while the run goes on. It is no line of the scenario, so it may hit nothing. */
    void scheduleAdditionalFault(Fault fault) {
        recordFaultEnd(fault.endNanos(), fault, fault);
        simulation.at(fault.atNanos(), s -> effects.apply(fault, simulation.choices().stream("fault/live")));
    }

    /**
     * Applies a fault, and keeps its effect for the report. Up to release 0.8, a restart of all nodes was never
     * recorded as missed.
     *
     * @param scheduled the fault as the scenario lists it, which may wrap {@code fault} in a condition or a random time
     */
    private void apply(Fault scheduled, Fault fault, Choices.Stream choices) {
        if (fault.namesLeader()) {
            effects.findCurrentLeader()
                    .ifPresent(leader -> observers.forEach(each -> each.onLeaderTargeted(leader, simulation.now())));
        }
        FaultEffect effect = effects.apply(fault, choices);
        if (!(legacy && fault instanceof Fault.Restart && fault.target() == Target.Then.ALL)) {
            applied.add(new Applied(scheduled, effect));
        }
    }

    private static boolean restoresDisks(Fault fault) {
        return fault instanceof Fault.Restore
                || (fault instanceof Fault.When when && restoresDisks(when.then()))
                || (fault instanceof Fault.Drawn drawn && restoresDisks(drawn.then()))
                || (fault instanceof Fault.Every every && every.pick().containsKey(Fault.Chaos.DISK_RETURN));
    }

    private static boolean affectsMessages(Fault fault) {
        return fault instanceof Fault.Match || fault instanceof Fault.Clog || fault instanceof Fault.SlowLink;
    }

    @Override
    public void after(Occurrence o, World world) {
        effects.after(o);
        if (o.kind() == Occurrence.Kind.STARTED || o.kind() == Occurrence.Kind.NETWORK) {
            messages.checkAwaitedLinks();
        }
        for (int i = 0; i < conditional.size(); i++) {
            scheduleIfConditionMet(conditional.get(i), o.node(), world);
        }
    }

    /**
     * Schedules the fault once its condition has become true the required number of times. A state counts when it
     * changes from false to true, and a moment counts each time.
     */
    private void scheduleIfConditionMet(ConditionalFault each, NodeId node, World world) {
        Proposition what = each.fault.what();
        boolean now = (legacy || propositions.canEvaluate(what, world)) && propositions.holds(what, world);
        // The start of a process is one event for each of its kernels.
        boolean isSameStart = what.type() == PropertyType.STARTED && Objects.equals(node, each.previousNode);
        boolean isNew = !each.heldBefore || (!legacy && what.isMoment() && !what.negated() && !isSameStart);
        each.previousNode = node;
        if (now && isNew && ++each.count == each.fault.nth()) {
            Fault then = each.fault.then();
            long moment = world.now() + then.atNanos();
            recordFaultEnd(moment + then.endNanos() - then.atNanos(), each.fault, then);
            simulation.at(moment, s -> {
                each.happened = true;
                apply(each.fault, then, each.choices);
            });
        }
        each.heldBefore = now;
    }
}

package dev.regente.sim.run;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.property.PropositionEvaluator;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Target;
import dev.regente.sim.scenario.Units;
import java.util.ArrayList;
import java.util.List;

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
        int count;
        boolean happened;

        ConditionalFault(Fault.When fault, Choices.Stream choices) {
            this.fault = fault;
            this.choices = choices;
        }

        String explainWhyMissed(long endNanos) {
            if (count >= fault.nth()) {
                return "the run ended at " + Units.formatDuration(endNanos) + " (set by the key until), before the"
                        + " fault was due";
            }
            return count == 0
                    ? fault.what() + " never came true"
                    : fault.what() + " came true only " + count + " of the required " + fault.nth() + " times";
        }
    }

    private final Simulation simulation;
    private final PropositionEvaluator propositions;
    private final FaultApplier effects;
    private final List<ConditionalFault> conditional = new ArrayList<>();
    private final List<Fault> randomFaults = new ArrayList<>();
    private final List<Fault> timed = new ArrayList<>();
    private final List<MissedFault> withoutTarget = new ArrayList<>();
    private long lastFaultNanos;

    FaultScheduler(
            Simulation simulation, SystemRun system, PropositionEvaluator propositions, Assumptions assumptions) {
        this.simulation = simulation;
        this.propositions = propositions;
        this.effects = new FaultApplier(simulation, system, assumptions, this::recordFaultEnd);
    }

    private void recordFaultEnd(long nanos) {
        lastFaultNanos = Math.max(lastFaultNanos, nanos);
    }

    /** Returns the random faults that have happened so far, each converted to a fault with a fixed time. */
    List<Fault> randomFaults() {
        return List.copyOf(randomFaults);
    }

    /** Returns the faults that did not happen in a run that ended at the given moment. */
    List<MissedFault> findMissedFaults(long endNanos) {
        List<MissedFault> missed = new ArrayList<>(withoutTarget);
        for (Fault fault : timed) {
            if (fault.atNanos() > endNanos) {
                missed.add(new MissedFault(
                        fault,
                        "the run ended at " + Units.formatDuration(endNanos) + " (set by"
                                + " the key until), before the fault was due"));
            }
        }
        for (ConditionalFault each : conditional) {
            if (!each.happened) {
                missed.add(new MissedFault(each.fault, each.explainWhyMissed(endNanos)));
            }
        }
        return missed;
    }

    /**
     * Returns the virtual time at which the last fault ends, as far as it is known now. The time can still move later,
     * for example when the condition of a fault becomes true.
     */
    long lastFaultEndNanos() {
        return lastFaultNanos;
    }

    /** Returns the virtual time at which the latest fault so far began; negative before the first one. */
    long lastFaultStartNanos() {
        return effects.lastStartNanos();
    }

    /** Returns whether a node or disk was made slow or faulty with no time set for its repair. */
    boolean hasLastingImpairment() {
        return effects.hasLastingImpairment();
    }

    void schedule(List<Fault> faults) {
        if (faults.stream().anyMatch(FaultScheduler::restoresDisks)) {
            simulation.keepDiskHistory();
        }
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            Choices.Stream choices = simulation.choices().stream("fault/" + i);
            if (fault instanceof Fault.Drawn drawn) {
                timed.add(fault);
                long moment = choices.between(drawn.fromNanos(), drawn.toNanos());
                recordFaultEnd(moment + drawn.then().endNanos());
                simulation.at(moment, s -> apply(fault, drawn.then(), choices));
                continue;
            }
            recordFaultEnd(fault.endNanos());
            if (fault instanceof Fault.When when) {
                conditional.add(new ConditionalFault(when, choices));
                continue;
            }
            timed.add(fault);
            if (fault instanceof Fault.Every every) {
                new RandomFaultInjector(simulation, effects, every, choices, randomFaults::add).schedule();
            } else if (fault.atNanos() == 0 && affectsMessages(fault)) {
                // Apply the fault at once, before the nodes start and send their first messages.
                apply(fault, fault, choices);
            } else {
                simulation.at(fault.atNanos(), s -> apply(fault, fault, choices));
            }
        }
    }

    /** Schedules one more fault while the run goes on. */
    void scheduleAdditionalFault(Fault fault) {
        recordFaultEnd(fault.endNanos());
        simulation.at(fault.atNanos(), s -> apply(fault, fault, simulation.choices().stream("fault/live")));
    }

    /**
     * Applies a fault, and records it as missed if it affects no node. A fault that restarts all stopped nodes is never
     * recorded as missed, because it is normal that no node is stopped.
     *
     * @param scheduled the fault as the scenario lists it, which may wrap {@code fault} in a condition or a random time
     */
    private void apply(Fault scheduled, Fault fault, Choices.Stream choices) {
        String why = effects.apply(fault, choices);
        if (why != null && !(fault instanceof Fault.Restart && fault.target() == Target.Then.ALL)) {
            withoutTarget.add(new MissedFault(scheduled, why));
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

    /** Returns whether a fault waits for a condition. */
    boolean hasConditionalFaults() {
        return !conditional.isEmpty();
    }

    @Override
    public void after(Occurrence o, World world) {
        for (int i = 0; i < conditional.size(); i++) {
            scheduleIfConditionMet(conditional.get(i), world);
        }
    }

    /**
     * Schedules the fault once its condition has become true the required number of times. Only a change from false to
     * true counts.
     */
    private void scheduleIfConditionMet(ConditionalFault each, World world) {
        boolean now = propositions.holds(each.fault.what(), world);
        if (now && !each.heldBefore && ++each.count == each.fault.nth()) {
            Fault then = each.fault.then();
            long moment = world.now() + then.atNanos();
            recordFaultEnd(moment + then.endNanos() - then.atNanos());
            simulation.at(moment, s -> {
                each.happened = true;
                apply(each.fault, then, each.choices);
            });
        }
        each.heldBefore = now;
    }
}

package dev.regente.sim.run;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.PropositionEvaluator;
import dev.regente.sim.scenario.Scenario;

/** Ends a run at the event of the scenario's {@code stop}. Neither the warm-up nor the start of an initial leader counts. */
final class StopCondition implements Checker {
    private final Trigger trigger;
    private final long fromNanos;
    private final Runnable endRun;
    private int remaining;

    StopCondition(Scenario scenario, PropositionEvaluator propositions, Runnable endRun) {
        this.trigger = new Trigger(scenario.stop().when(), propositions);
        this.fromNanos = Math.max(scenario.warmUpNanos(), scenario.cluster().initialLeader() == null ? 0 : 1);
        this.remaining = scenario.stop().nth();
        this.endRun = endRun;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        if (trigger.becomesTrue(occurrence.node(), world) && world.now() >= fromNanos && --remaining == 0) {
            endRun.run();
        }
    }
}

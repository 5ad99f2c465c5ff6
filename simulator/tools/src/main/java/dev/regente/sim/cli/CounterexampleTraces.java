package dev.regente.sim.cli;

import dev.regente.sim.explore.CounterexampleFile;
import dev.regente.sim.explore.kernel.Counterexample;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.system.ExploreTarget;
import dev.regente.sim.view.CounterexampleTraceConverter;
import dev.regente.sim.view.TraceFile;

/** Converts counterexamples of the model checker ({@code sim explore}) to traces, which the viewer can show. */
final class CounterexampleTraces {
    private CounterexampleTraces() {}

    /**
     * Returns the model that the model checker explores for {@code target}, after checking that the model executes
     * kernels. Only such a model produces the events of a trace.
     *
     * @throws IllegalArgumentException if the target has a hand-written model that executes no kernels
     */
    static KernelModel requireKernelModel(ExploreTarget target) {
        if (target.model() instanceof KernelModel model) {
            return model;
        }
        throw new IllegalArgumentException("--html and --trace show the messages between kernels (the nodes' protocol"
                + " code), but the abstract model " + target.name()
                + " has no kernels; leave these options out to see its steps as text");
    }

    /**
     * Replays a counterexample file and returns its events as a trace with the given name.
     *
     * @throws IllegalArgumentException if the replay does not violate any property
     */
    static TraceFile replayAsTrace(String name, ExploreTarget target, CounterexampleFile file) {
        KernelModel model = requireKernelModel(target);
        CounterexampleFile.ReplayResult<SystemState> replay = file.replay(model, (step, state) -> {});
        if (replay.finding() == null) {
            throw new IllegalArgumentException(String.join("; ", replay.differences()));
        }
        String bounds = target.bounds().text();
        return CounterexampleTraceConverter.of(
                name + (bounds.isEmpty() ? "" : " (" + bounds + ")"),
                Counterexample.of(model, replay.finding()),
                replay.differences());
    }
}

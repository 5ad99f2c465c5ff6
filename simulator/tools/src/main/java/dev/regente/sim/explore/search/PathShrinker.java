package dev.regente.sim.explore.search;

import dev.regente.sim.shrink.DeltaDebugging;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Shortens a path that leads to a violation, so that the counterexample is easier to read. A step is removed if the
 * remaining steps still violate the same property.
 */
public final class PathShrinker<S> {
    private final Model<S> model;
    private final ViolationPath<S> found;

    private PathShrinker(Model<S> model, ViolationPath<S> found) {
        this.model = model;
        this.found = found;
    }

    /**
     * Shrinks a counterexample and returns the shortest path that could be found within the time limit.
     *
     * @param nanos the time limit
     */
    public static <S> ViolationPath<S> shrink(Model<S> model, ViolationPath<S> found, long nanos) {
        long begun = System.nanoTime();
        PathShrinker<S> shrinker = new PathShrinker<>(model, found);
        List<ViolationPath.Step<S>> all = shrinker.replaySteps(shrinker.findCausalSteps())
                .map(ViolationPath::steps)
                .orElse(found.steps());
        return shrinker.replaySteps(DeltaDebugging.minimize(
                        all,
                        steps -> System.nanoTime() - begun < nanos
                                && shrinker.replaySteps(steps).isPresent()))
                .orElse(found);
    }

    /**
     * Returns the last step of the path and all steps on which it may depend, directly or indirectly. A step depends on
     * the earlier steps of the same node. A step that receives a message also depends on the earlier steps of the
     * sender.
     */
    private List<ViolationPath.Step<S>> findCausalSteps() {
        BitSet nodes = new BitSet();
        List<ViolationPath.Step<S>> kept = new ArrayList<>();
        for (int i = found.steps().size() - 1; i >= 0; i--) {
            Action action = found.steps().get(i).action();
            if (kept.isEmpty() || action.node() < 0 || nodes.get(action.node())) {
                kept.add(0, found.steps().get(i));
                if (action.node() >= 0) {
                    nodes.set(action.node());
                }
                if (action.sender() >= 0) {
                    nodes.set(action.sender());
                }
            }
        }
        return kept;
    }

    /**
     * Executes the steps, skipping any that are no longer possible. Returns the resulting counterexample, or empty if
     * the steps do not violate the original property.
     */
    private Optional<ViolationPath<S>> replaySteps(List<ViolationPath.Step<S>> steps) {
        List<ViolationPath.Step<S>> taken = new ArrayList<>();
        S state = found.start();
        for (ViolationPath.Step<S> step : steps) {
            if (!model.actions(state).contains(step.action())) {
                continue;
            }
            Optional<Model.Outcome<S>> outcome = model.take(state, step.action()).stream()
                    .filter(each -> each.choice().equals(step.outcome().choice()))
                    .findFirst();
            if (outcome.isPresent()) {
                taken.add(new ViolationPath.Step<>(step.action(), outcome.get()));
                state = outcome.get().state();
                BrokenProperty violation = model.violation(outcome.get());
                if (violation != null) {
                    return violation.property().equals(found.violation().property())
                            ? Optional.of(new ViolationPath<>(violation, found.start(), taken))
                            : Optional.empty();
                }
            }
        }
        return Optional.empty();
    }
}

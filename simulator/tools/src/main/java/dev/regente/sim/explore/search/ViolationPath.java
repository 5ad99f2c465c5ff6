package dev.regente.sim.explore.search;

import java.util.ArrayList;
import java.util.List;

/**
 * A counterexample: a violation that a state-space search found, and the steps that lead to it.
 *
 * @param start the state before the first step
 */
public record ViolationPath<S>(BrokenProperty violation, S start, List<Step<S>> steps) {
    /** Copies the list. */
    public ViolationPath {
        steps = List.copyOf(steps);
    }

    /** An action and one of its outcomes. */
    public record Step<S>(Action action, Model.Outcome<S> outcome) {}

    /** Returns a one-line description of each step, including its random choices. */
    public List<String> describeSteps(Model<S> model) {
        List<String> words = new ArrayList<>();
        S state = start;
        for (Step<S> step : steps) {
            words.add(model.describe(state, step.action()) + step.outcome().choice());
            state = step.outcome().state();
        }
        return words;
    }
}

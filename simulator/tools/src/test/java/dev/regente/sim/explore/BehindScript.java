package dev.regente.sim.explore;

import dev.regente.sim.explore.search.Action;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.explore.search.Model;
import java.util.List;

/**
 * A model that starts after a fixed sequence of steps. A counterexample of twenty steps is found in seconds if the
 * first ten are fixed.
 */
record BehindScript<S>(Model<S> model, S start) implements Model<S> {
    /** Returns the model after these steps, each given by the beginning of its description. */
    static <S> BehindScript<S> of(Model<S> model, List<String> script) {
        S state = model.initial().get(0);
        for (String words : script) {
            S here = state;
            Action action = model.actions(here).stream()
                    .filter(each -> model.describe(here, each).startsWith(words))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("\"" + words + "\" is not possible in " + model.show(here)));
            state = model.take(here, action).get(0).state();
        }
        return new BehindScript<>(model, state);
    }

    @Override
    public List<S> initial() {
        return List.of(start);
    }

    @Override
    public List<Action> actions(S state) {
        return model.actions(state);
    }

    @Override
    public List<Outcome<S>> take(S state, Action action) {
        return model.take(state, action);
    }

    @Override
    public long hash(S state) {
        return model.hash(state);
    }

    @Override
    public List<BrokenProperty> check(S state) {
        return model.check(state);
    }

    @Override
    public String describe(S state, Action action) {
        return model.describe(state, action);
    }

    @Override
    public List<String> show(S state) {
        return model.show(state);
    }

    @Override
    public int stateBytes() {
        return model.stateBytes();
    }

    @Override
    public long bytes() {
        return model.bytes();
    }
}

package dev.regente.sim.explore.search;

import java.util.List;

/**
 * A system that the model checker can explore, described as a state space: its initial states, the actions possible in
 * each state, and the properties to check. Implementations must be thread-safe.
 *
 * @param <S> the type of the states, which must be immutable
 */
public interface Model<S> {
    /** Returns the initial states. */
    List<S> initial();

    /** Returns the actions that are possible in a state, in an order that depends only on the state. */
    List<Action> actions(S state);

    /**
     * Executes an action and returns its possible outcomes, one for each combination of random choices. Returns an
     * empty list if every outcome would exceed a bound of the search.
     */
    List<Outcome<S>> take(S state, Action action);

    /**
     * An outcome of an action.
     *
     * @param state the state afterwards
     * @param choice a description of the random choices that led to this outcome; empty if there were none
     * @param violation the violation that the action itself caused, or null if it caused none
     */
    record Outcome<S>(S state, String choice, BrokenProperty violation) {}

    /**
     * Returns a hash that identifies the state. It must be the same in every run of the program, and different states
     * must almost never have the same hash.
     */
    long hash(S state);

    /** Checks the properties in the given state, and returns those that are violated. */
    List<BrokenProperty> check(S state);

    /**
     * Returns the violation in an outcome, or null if there is none. A violation that the action itself caused takes
     * precedence; otherwise the result is the first violation that {@link #check} finds in the resulting state.
     */
    default BrokenProperty violation(Outcome<S> outcome) {
        return outcome.violation() != null
                ? outcome.violation()
                : check(outcome.state()).stream().findFirst().orElse(null);
    }

    /**
     * Returns a one-line description of taking {@code action} in {@code state}. It does not include the random choices
     * that the action makes.
     */
    String describe(S state, Action action);

    /** Describes a state, with one line for each of its parts, such as a node or a message. */
    List<String> show(S state);

    /** Returns the approximate size in bytes of one state in the search queue. */
    int stateBytes();

    /** Returns the approximate memory in bytes that the model uses besides the states. */
    default long bytes() {
        return 0;
    }

    /**
     * Returns the number of actions that were skipped because they would exceed a bound of the search, such as the
     * limit on the election term.
     */
    default long beyondBounds() {
        return 0;
    }
}

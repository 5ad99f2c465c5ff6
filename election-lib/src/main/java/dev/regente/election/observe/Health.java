package dev.regente.election.observe;

import dev.regente.election.Election;
import dev.regente.election.kernel.Explanation;
import java.util.Optional;
import java.util.Set;

/**
 * The liveness and readiness checks of a node, which {@link ElectionHttp} serves at {@code /live} and {@code /ready}.
 */
public final class Health {
    private static final Set<String> NOT_ALIVE = Set.of(
            Explanation.STOPPED,
            Explanation.HALTED,
            Explanation.NOT_STARTED,
            Explanation.DOES_NOT_ANSWER,
            Explanation.CALLBACK_STUCK);

    private Health() {}

    /**
     * Returns why this node does not take part in the election, in which case its process should be restarted; empty if
     * it does.
     */
    public static Optional<String> whyNotLive(Election election) {
        return whyNotLive(election.explain());
    }

    static Optional<String> whyNotLive(Explanation state) {
        return NOT_ALIVE.contains(state.key()) ? Optional.of(state.toSentence()) : Optional.empty();
    }

    /**
     * Returns why this node is not ready: it cannot vote, knows no leader, is not live, or a callback is stuck. Empty
     * if it is ready.
     */
    public static Optional<String> whyNotReady(Election election) {
        Explanation state = election.explain();
        boolean knowsLeader = election.leadership().leader().isPresent();
        if (NOT_ALIVE.contains(state.key())
                || (!knowsLeader && state.key().equals(Explanation.NO_LEADER))
                || state.detail(Explanation.NON_VOTING).isPresent()
                || state.detail("callbackStuck").isPresent()) {
            return Optional.of(state.toSentence());
        }
        return knowsLeader ? Optional.empty() : Optional.of("No leader is known.");
    }
}

package dev.regente.election.observe;

import dev.regente.election.Election;
import dev.regente.election.kernel.Explanation;
import java.util.Optional;
import java.util.Set;

/** Health checks of a node, as for {@link ElectionHttp}'s {@code /live} and {@code /ready}. */
public final class Health {
    private static final Set<String> NOT_ALIVE = Set.of(
            Explanation.STOPPED,
            Explanation.HALTED,
            Explanation.NOT_STARTED,
            Explanation.DOES_NOT_ANSWER,
            Explanation.CALLBACK_STUCK);

    private Health() {}

    /** Returns why this node does not take part, in which case its process should be restarted; empty if it does. */
    public static Optional<String> whyNotLive(Election election) {
        return whyNotLive(election.explain());
    }

    static Optional<String> whyNotLive(Explanation state) {
        return NOT_ALIVE.contains(state.key()) ? Optional.of(state.toString()) : Optional.empty();
    }

    static Optional<String> whyNoVote(Explanation state) {
        return state.detail(Explanation.NON_VOTING).map(why -> "this node has no vote: " + why);
    }

    /** Returns why this node is not ready: it cannot vote, knows no leader, is not live, or a callback is stuck. Empty if it is ready. */
    public static Optional<String> whyNotReady(Election election) {
        Explanation state = election.explain();
        Optional<String> noVote = whyNoVote(state);
        if (election.leadership().leader().isEmpty()) {
            return Optional.of(
                    "no leader is known" + noVote.map(why -> ", and " + why).orElse(""));
        }
        return noVote.or(() -> state.detail("callbackStuck").map(why -> "a callback is stuck: " + why))
                .or(() -> whyNotLive(state));
    }
}

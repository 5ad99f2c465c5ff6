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
            Explanation.CALLBACK_STUCK,
            Explanation.TASK_STUCK);

    private Health() {}

    /**
     * Checks liveness. Returns empty if this node takes part in the election. Otherwise returns a sentence that says
     * why it does not; its process should then be restarted.
     */
    public static Optional<String> whyNotLive(Election election) {
        return whyNotLive(election.explain());
    }

    static Optional<String> whyNotLive(Explanation state) {
        return NOT_ALIVE.contains(state.key()) ? Optional.of(state.toSentence()) : Optional.empty();
    }

    /**
     * Checks readiness. Returns empty if this node is ready. Otherwise returns a sentence with the reason: the node
     * cannot vote or use its lease store, knows no leader or is not live, or a callback of the application is stuck. A voter of a single election
     * is also not ready while it knows the leader only by {@linkplain Explanation#HEARSAY hearsay}. A named election that only
     * {@linkplain Explanation#NOT_OPEN_ON waits for other nodes to open it} needs neither a vote nor a leader, so that a
     * rolling deployment can add and remove elections.
     */
    public static Optional<String> whyNotReady(Election election) {
        Explanation state = election.explain();
        return whyNotReady(state, election.leadership().leader().isPresent(), election.whyMute(), election.name());
    }

    static Optional<String> whyNotReady(Explanation state, boolean knowsLeader, Optional<String> whyMute, String name) {
        if (state.detail(Explanation.NOT_OPEN_ON).isPresent()
                && !NOT_ALIVE.contains(state.key())
                && state.detail("callbackStuck").isEmpty()) {
            return Optional.empty();
        }
        if (NOT_ALIVE.contains(state.key())
                || (!knowsLeader && state.key().equals(Explanation.NO_LEADER))
                || state.detail(Explanation.NON_VOTING).isPresent()
                || state.detail(Explanation.STORE_OUTAGE).isPresent()
                || state.detail(Explanation.EARLIER_LEASE_MILLIS).isPresent()
                || (state.detail(Explanation.HEARSAY).isPresent() && name.isEmpty())
                || state.detail("callbackStuck").isPresent()) {
            return Optional.of(state.toSentence());
        }
        return whyMute.map(why -> "This node cannot vote: " + why + ".")
                .or(() -> knowsLeader ? Optional.empty() : Optional.of("No leader is known."));
    }
}

package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.Nominator.Confirmation;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Times the answers to a {@link PreVoteRound}, so that a node does not campaign if it is too far from the voters to keep
 * the leadership (rule R11). It could otherwise win and lose one term after the other, while the close nodes wait for it.
 *
 * <p>A voter whose yes was too slow is asked once more, because the cause may be a stall that is over. The second question
 * has the same round number, so a network that duplicates the slow yes makes it pass. TCP duplicates nothing.
 */
final class PreVoteTiming {
    private static final String FIELD = "timing";

    private final Confirmation confirmation;
    private final LocalNode node;

    private boolean isRunning;
    private long sentNanos;
    private final TreeSet<NodeId> timelyYes = new TreeSet<>();
    /** Each of these voters sends its yes whenever it is ready, so that yes is not timed. */
    private final TreeSet<NodeId> timelyNo = new TreeSet<>();

    private final TreeMap<NodeId, Long> askedAgainNanos = new TreeMap<>();

    PreVoteTiming(Confirmation confirmation) {
        this.confirmation = confirmation;
        this.node = confirmation.node();
    }

    void start() {
        stop();
        isRunning = true;
        sentNanos = node.now();
    }

    /** Forgets all times, so that the model checker does not tell states apart by times that decide nothing. */
    void stop() {
        isRunning = false;
        sentNanos = 0;
        timelyYes.clear();
        timelyNo.clear();
        askedAgainNanos.clear();
    }

    /** Times an answer to the running round, and returns whether it counts. If not, may ask its voter again. */
    boolean accept(NodeId voter, PreVoteAnswer answer) {
        if (!isRunning || timelyYes.contains(voter)) {
            return true;
        }
        if (!timelyNo.contains(voter)) {
            // A no may be the first answer, which the yes has overtaken.
            long tookNanos = node.now() - (answer.yes() ? askedAgainNanos.getOrDefault(voter, sentNanos) : sentNanos);
            if (tookNanos >= findLimitNanos(voter)) {
                return acceptSlowAnswer(voter, answer);
            }
            // A majority consists of this node, the earlier answers and this one.
            if (timelyYes.size() + timelyNo.size() + 2 == node.quorum()) {
                node.deadlines().recordRoundTripToMajority(tookNanos);
            }
        }
        askedAgainNanos.remove(voter);
        timelyNo.remove(voter);
        (answer.yes() ? timelyYes : timelyNo).add(voter);
        if (1 + timelyYes.size() >= node.quorum()) {
            // This node could keep a leadership, however distant the remaining voters are.
            stop();
        }
        return true;
    }

    private boolean acceptSlowAnswer(NodeId voter, PreVoteAnswer answer) {
        if (!confirmation.mayAnotherVoterLead()) {
            // Nobody would profit if this node held back.
            return true;
        }
        node.explain("answer-too-slow", "from", voter);
        if (answer.yes() && askedAgainNanos.putIfAbsent(voter, node.now()) == null) {
            confirmation.repeatPreVote(voter, answer.round());
        }
        return false;
    }

    private long findLimitNanos(NodeId voter) {
        long nanos = node.deadlines().roundTripLimitNanos(voter);
        // A second answer must be clearly quicker, or a voter at the very limit would get two chances to pass.
        return askedAgainNanos.containsKey(voter) ? nanos * 3 / 4 : nanos;
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        isRunning = state.optional(FIELD, isRunning);
        if (isRunning) {
            state.part(FIELD, part -> {
                sentNanos = part.number("sentNanos", sentNanos);
                part.nodes("yes", timelyYes);
                part.nodes("no", timelyNo);
                part.byNode("askedAgain", "asked", "nanos", askedAgainNanos);
            });
        } else {
            stop();
        }
    }
}

package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.PreCheckAnswer;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Rule R11: how long each step of an election may take. The deadlines are short at first, so that a lost message costs little. An
 * answer or a write that ends after its deadline shows that links or disks are slow, and so do campaigns that keep overtaking each
 * other. Until a leadership has lasted, the deadlines then allow for the slowest links and disks of the guarantee L1.
 */
public final class Deadlines {
    /** The field of the kernel's state that holds this part. It is saved unless it is empty, and fingerprints leave it out. */
    public static final String FIELD = "missedDeadlines";

    private static final int MAX_OVERTAKEN = 3;

    private final long timeoutNanos;

    private boolean isSlow;
    /** The newest round of pre-votes that was given up; 0 if none was. */
    private long missedRound;
    /** The newest term whose campaign missed its deadline; 0 if none did. */
    private long missedTerm;
    /** The newest hop of a lap that each voter did not acknowledge in time. */
    private final TreeMap<NodeId, Long> missedHops = new TreeMap<>();
    /** How often rivals have overtaken this node, and the term of the last one. */
    private int overtaken;

    private long overtakenBy;
    /** The voters whose last answer to a pre-vote was no. Their next yes may be a second answer, which proves no delay. */
    private final TreeSet<NodeId> saidNo = new TreeSet<>();

    Deadlines(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** Whether the long deadlines apply. */
    public boolean isSlow() {
        return isSlow;
    }

    /** How long to wait for an answer that needs one round trip. */
    public long answerNanos() {
        return isSlow ? timeoutNanos : timeoutNanos / 2;
    }

    /** How long a campaign may take: a write here, a round trip, and a write at the voters. */
    public long campaignNanos() {
        return isSlow ? 3 * timeoutNanos : timeoutNanos;
    }

    /** How long other nodes should wait for a nominee, after the barriers have ended. */
    public long nomineeNanos() {
        return campaignNanos() + timeoutNanos;
    }

    /** This round of pre-votes was given up. */
    void missedRound(long round) {
        missedRound = round;
    }

    /** The campaign for this term has missed its deadline; 0 if it had no term yet. */
    public void missedTerm(long term) {
        missedTerm = Math.max(missedTerm, term);
    }

    /** A voter has answered a pre-vote of this boot. */
    public void answered(NodeId voter, PreCheckAnswer answer) {
        boolean mayBeSecond = answer.yes() && saidNo.remove(voter);
        if (!answer.yes()) {
            saidNo.add(voter);
        }
        isSlow |= !mayBeSecond && answer.round() <= missedRound;
    }

    /** A voter has answered a request for its vote in this term, or this node's own vote has become durable. */
    public void voted(long term) {
        isSlow |= term <= missedTerm;
    }

    /** This voter has not acknowledged a hop of a lap in time. */
    public void missedHop(NodeId voter, long hop) {
        missedHops.put(voter, hop);
    }

    /** A voter has acknowledged a hop of a lap. */
    public void acknowledged(NodeId voter, long hop) {
        isSlow |= hop == missedHops.getOrDefault(voter, 0L);
    }

    /** A rival's campaign for this term has overtaken this node. With steady latencies two nodes can take turns at that for ever. */
    public void overtaken(long term) {
        overtaken += term > overtakenBy ? 1 : 0;
        overtakenBy = Math.max(overtakenBy, term);
        isSlow |= overtaken >= MAX_OVERTAKEN;
    }

    /** Returns to the short deadlines. */
    public void reset() {
        isSlow = false;
        missedRound = 0;
        missedTerm = 0;
        overtaken = 0;
        overtakenBy = 0;
        missedHops.clear();
        saidNo.clear();
    }

    void fields(StateFields state) {
        boolean hasMissed = missedRound > 0 || missedTerm > 0 || !missedHops.isEmpty();
        if (state.optional(FIELD, hasMissed || overtaken > 0 || !saidNo.isEmpty())) {
            state.part(FIELD, part -> {
                isSlow = part.flag("slow", isSlow);
                missedRound = part.number("round", missedRound);
                missedTerm = part.number("term", missedTerm);
                overtaken = part.integer("overtaken", overtaken);
                overtakenBy = part.number("overtakenBy", overtakenBy);
                part.byNode("hops", "hop", "number", missedHops);
                part.nodes("saidNo", saidNo);
            });
        } else {
            reset();
        }
    }
}

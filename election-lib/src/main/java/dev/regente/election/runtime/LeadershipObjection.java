package dev.regente.election.runtime;

/**
 * A reason why this node should not lead.
 *
 * @param reason the reason as one line of text; empty for {@link #NONE}
 * @param endsLead whether the node must step down if it already leads; if false, it only may not become the leader
 */
public record LeadershipObjection(String reason, boolean endsLead) {
    /** No objection. */
    public static final LeadershipObjection NONE = new LeadershipObjection("", false);
}

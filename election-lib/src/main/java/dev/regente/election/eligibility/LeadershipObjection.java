package dev.regente.election.eligibility;

/**
 * A reason why this node should not lead.
 *
 * @param reason one line; empty for {@link #NONE}
 * @param endsLead whether a leader must step down
 */
public record LeadershipObjection(String reason, boolean endsLead) {
    /** No objection. */
    public static final LeadershipObjection NONE = new LeadershipObjection("", false);
}

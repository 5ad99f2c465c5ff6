package dev.regente.election;

import org.jspecify.annotations.Nullable;

/**
 * The result of an {@link EligibilityCheck}: whether this node may be elected, and whether it may remain the leader if
 * it already is.
 *
 * @param verdict the result
 * @param reason why the node is not eligible, in one line for {@link Election#explain} and the log; empty if the node
 *     is eligible
 */
public record Eligibility(Verdict verdict, @Nullable String reason) {
    private static final Eligibility ELIGIBLE = new Eligibility(Verdict.ELIGIBLE, "");

    /** The three possible results of a check. */
    public enum Verdict {
        /** Means that this node may be elected and may lead. */
        ELIGIBLE,
        /**
         * This node is not elected, and no leader transfers the leadership to it. If it already leads, it keeps
         * leading.
         */
        NOT_ELIGIBLE,
        /**
         * This node is not elected. If it leads already, it gives up the leadership at once, so that another node can
         * take over.
         */
        MUST_NOT_LEAD
    }

    /** Shortens the reason to its first line. If a node that is not eligible has no reason, uses "no reason given". */
    public Eligibility {
        String line =
                reason == null ? "" : reason.lines().findFirst().orElse("").strip();
        reason = line.isEmpty() && verdict != Verdict.ELIGIBLE ? "no reason given" : line;
    }

    /** Returns the reason; never null. */
    @Override
    public String reason() {
        return reason;
    }

    /** Returns the result for a node that may be elected and may lead. */
    public static Eligibility eligible() {
        return ELIGIBLE;
    }

    /**
     * Returns the result for a node that should not be elected, for instance because its cache is cold. If the node
     * already leads, it keeps leading.
     */
    public static Eligibility notEligible(@Nullable String reason) {
        return new Eligibility(Verdict.NOT_ELIGIBLE, reason);
    }

    /**
     * Returns the result for a node that cannot do a leader's work, for instance without its database. If it leads, it
     * gives up the leadership, even if no other node can take over.
     */
    public static Eligibility mustNotLead(@Nullable String reason) {
        return new Eligibility(Verdict.MUST_NOT_LEAD, reason);
    }
}

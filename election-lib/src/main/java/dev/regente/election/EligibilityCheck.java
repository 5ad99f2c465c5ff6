package dev.regente.election;

/**
 * Checks whether this node may lead, as far as the application knows: see {@link ElectionBuilder#eligibleWhen}.
 *
 * <p>Called periodically on a thread of its own, so it may block, for instance on a database query, without delaying
 * the election or its callbacks. There is never more than one call at a time, and none is interrupted.
 */
@FunctionalInterface
public interface EligibilityCheck {
    /**
     * Returns whether this node may lead.
     *
     * @throws Exception if the check cannot determine the answer, which counts as {@link Eligibility#mustNotLead}
     */
    Eligibility check() throws Exception;
}

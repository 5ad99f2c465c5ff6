package dev.regente.election;

/**
 * A check, written by the application, of whether this node is fit to be the leader. Register it with {@link
 * ElectionBuilder#eligibleWhen}.
 *
 * <p>It is called periodically on a thread of its own, so it may block, for instance on a database query, without
 * delaying the election or its callbacks. There is never more than one call at a time, and a call is never interrupted.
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

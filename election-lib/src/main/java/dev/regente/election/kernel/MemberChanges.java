package dev.regente.election.kernel;

import java.util.List;

/**
 * Translates changes of the cluster's member list into requests for an application protocol (a {@link Kernel}) that
 * runs alongside the election. It is called on the event loop, so it must not block or have side effects.
 */
@FunctionalInterface
public interface MemberChanges {
    /** The implementation for a kernel that does not depend on the member list. */
    MemberChanges IGNORED = (members, isFirstDisk) -> List.of();

    /**
     * Returns the requests that inform the kernel of the new member list. Called after each change, and at startup if
     * the list differs from the one in the settings.
     *
     * @param isFirstDisk whether this node became a voter with its current data directory, and no earlier directory has
     *     voted under its id
     */
    List<Ask> changed(Roster members, boolean isFirstDisk);

    /**
     * Returns a message for an operator that says why the member list cannot be changed to {@code next} yet, or an
     * empty string if it can. Called on the leader. If the change then begins, the kernel gets the requests of
     * {@link #changed} before any further message, so the answer cannot be out of date.
     *
     * <p>There is one exception, with {@code protectsWritesOf}. If an observer gets a vote and makes the number of voters odd, the
     * leader's kernel goes on with the present voters until a majority has stored the new list. Each majority of the
     * present voters is then also one of the next.
     */
    default String whyNotYet(Roster next) {
        return "";
    }

    /**
     * Returns a message for an operator that says why this node's kernel takes no part until an operator acts, or an
     * empty string if it does, or will by itself. A command that adds this node then ends with that message, instead of
     * waiting for ever.
     */
    default String whyNoPart() {
        return "";
    }
}

package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.History.Step;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A divergence between two nodes' histories of membership changes: from a common version of the member list, each node
 * has continued differently. This can only arise if a data directory was lost or restored (rule R15).
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 *
 * @param soleVoter the only voter of the last common version. That node made both changes, so its data directory must
 *     have forgotten one of them. Null if that version had several voters or is not known
 */
public record MembershipFork(@Nullable NodeId soleVoter) {

    /**
     * Compares the histories of two member lists, and returns their fork if they have diverged. Returns empty if, as
     * far as the histories show, both lists may belong to one cluster.
     */
    public static Optional<MembershipFork> detect(MemberList a, MemberList b) {
        long lower = Math.min(a.version(), b.version());
        long shared = lower;
        // Find the earliest difference, because two branches may later arrive at the same members again.
        for (long version = lower; version >= lower - History.MOST_STEPS; version--) {
            shared = areKnownToDiffer(a.findHistoryStep(version), b.findHistoryStep(version)) ? version - 1 : shared;
        }
        if (shared == lower) {
            return Optional.empty();
        }
        Step last = a.findHistoryStep(shared);
        NodeId soleVoter = last != null && last.equals(b.findHistoryStep(shared)) ? last.soleVoter() : null;
        // A single differing change is normal: a leader may fail before a majority has stored its last change, and the
        // next leader may make a different one.
        MemberList older = a.id().compareTo(b.id()) < 0 ? a : b;
        boolean isLostChange = shared == older.version() - 1 && a.term() != b.term() && soleVoter == null;
        return isLostChange ? Optional.empty() : Optional.of(new MembershipFork(soleVoter));
    }

    private static boolean areKnownToDiffer(@Nullable Step a, @Nullable Step b) {
        return a != null && b != null && !a.equals(b);
    }
}

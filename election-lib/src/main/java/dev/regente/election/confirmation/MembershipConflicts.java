package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.MemberList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What this node stores after it finds that a peer's history of membership changes conflicts with its own (rule R15).
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 *
 * @param staleBy the node that has shown that this node's disk is outdated; null if none has
 * @param earlierDisks the identities of the disks that belong to the cluster as it was before it was restored from a
 *     backup
 */
public record MembershipConflicts(@Nullable NodeId staleBy, List<Long> earlierDisks) {
    static final MembershipConflicts NONE = new MembershipConflicts(null, List.of());

    /** Keeps only the last entries of {@code earlierDisks}, at most as many as a cluster can have members. */
    public MembershipConflicts {
        int size = earlierDisks.size();
        earlierDisks = List.copyOf(earlierDisks.subList(Math.max(0, size - MemberList.MOST_MEMBERS), size));
    }

    MembershipConflicts withEarlierDisk(long identity) {
        List<Long> more = new ArrayList<>(earlierDisks);
        more.add(identity);
        return new MembershipConflicts(staleBy, more);
    }

    Value toValue() {
        return Value.rec("conflicts").with("staleBy", staleBy).with("earlierDisks", Value.seq(earlierDisks, Value::of));
    }

    static MembershipConflicts fromValue(Value.Rec rec) {
        return new MembershipConflicts(
                rec.node("staleBy"),
                rec.seq("earlierDisks").stream()
                        .map(each -> ((Value.Num) each).value())
                        .toList());
    }
}

package dev.regente.election.runtime;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides, during one command that removes the leader, whether to transfer the leadership although the application does
 * not allow the removal yet.
 *
 * <p>Usually the successor would have to wait too, and a preferred leader would take the leadership back. But under load a
 * distant follower is always a round trip behind, and has the whole log only once it leads. The successor asks its own
 * application before it changes the members, so a transfer is always safe.
 */
public final class LeaderRemoval {
    private static final long PATIENCE_NANOS = 3_000_000_000L;
    private static final int MAX_TRANSFERS = 2;

    private final long sinceNanos;
    /** The tokens of the leaderships that were offered to a follower. */
    private final Set<Long> offered = new HashSet<>();

    /** Begins a removal at this time of the leader's clock. */
    public LeaderRemoval(long sinceNanos) {
        this.sinceNanos = sinceNanos;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    /**
     * Returns the transfer to request now. Empty at first, while another voter is silent, and after two transfers.
     *
     * @param members the current members, with the leader
     * @param mayChange whether the leader's application would allow these members now
     */
    public Optional<ElectionAsk> chooseTransfer(
            NodeId leader, ElectionKernel kernel, Roster members, Predicate<Roster> mayChange, long nowNanos) {
        List<NodeId> followers =
                members.voters().stream().filter(id -> !id.equals(leader)).toList();
        boolean allAnswer = followers.stream()
                .allMatch(id -> kernel.isAcknowledgedBy(id, nowNanos)
                        && kernel.isAcknowledgedSince(id, nowNanos - PATIENCE_NANOS));
        if (!allAnswer || !tryOffer(kernel.token(), nowNanos)) {
            return Optional.empty();
        }
        // The follower that is behind is the one without which the application would go on.
        for (NodeId id : followers) {
            if (members.member(id).role() == Roster.Role.VOTER && mayChange.test(without(members, id))) {
                return Optional.of(new ElectionAsk.OfferHandOffTo(id));
            }
        }
        return Optional.of(new ElectionAsk.OfferHandOff());
    }

    /** Returns whether the leadership with this token may be offered now, and counts it if so. */
    boolean tryOffer(long token, long nowNanos) {
        if (nowNanos - sinceNanos >= PATIENCE_NANOS && offered.size() < MAX_TRANSFERS) {
            offered.add(token);
        }
        return offered.contains(token);
    }

    private static Roster without(Roster roster, NodeId id) {
        return new Roster(
                roster.members().stream().filter(each -> !each.id().equals(id)).toList());
    }
}

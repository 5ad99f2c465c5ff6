package dev.regente.election.runtime;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.Mesh;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.runtime.MemberAnswer.Refused;
import dev.regente.election.runtime.MemberAnswer.Wait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks on the leader that a majority would still vote after a change of members. Used on the event loop only. */
final class MajorityCheck {
    /**
     * How long a voter may be silent before a change that needs it is refused. The delay is needed because a new leader
     * has not yet heard from all voters.
     */
    private static final long UNREACHABLE_GRACE_NANOS = 3_000_000_000L;
    /** Requests that are less than this far apart belong to one command. */
    static final long COMMAND_GAP_NANOS = 2 * UNREACHABLE_GRACE_NANOS;

    /**
     * The unreachable voters that block a change, with the times of the first and the latest request for that change.
     */
    private record UnreachableVoters(Set<NodeId> voters, long sinceNanos, long lastNanos) {}

    private final NodeId self;
    private final ElectionKernel kernel;
    private final NodeLoop loop;
    private final long barrierNanos;
    private @Nullable UnreachableVoters unreachable;

    MajorityCheck(NodeId self, ElectionKernel kernel, NodeLoop loop, long barrierNanos) {
        this.self = self;
        this.kernel = kernel;
        this.loop = loop;
        this.barrierNanos = barrierNanos;
    }

    /**
     * Checks that a majority of the voters in {@code next} is reachable, and returns empty if so. Otherwise returns a
     * {@code Wait} answer at first, and a {@code Refused} answer once the same voters have been unreachable for the
     * grace period. Connected voters get one lease more, because they may still honour an earlier leader's lease.
     *
     * @param changed the node that is being removed or made a voter; a new voter cannot have voted yet, so it is not
     *     counted as unreachable
     * @param isCopy whether that node is a new voter on a copied data directory, which counts only if all others answer
     */
    Optional<MemberAnswer> check(List<Member> next, NodeId changed, boolean isCopy) {
        Roster roster = new MemberList(0, 0, next).toRoster(self);
        Map<NodeId, String> links = loop.describeLinks();
        long now = NanoClock.nanos();
        Set<NodeId> silent = new TreeSet<>(roster.voters());
        silent.removeIf(each -> each.equals(self)
                || each.equals(changed)
                || (Mesh.CONNECTED.equals(links.get(each)) && kernel.isAcknowledgedBy(each, now)));
        int answering = countAnswering(roster, silent.size(), isCopy);
        if (answering >= roster.quorum()) {
            unreachable = null;
            return Optional.empty();
        }
        boolean lasts = unreachable != null
                && unreachable.voters().equals(silent)
                && now - unreachable.lastNanos() < COMMAND_GAP_NANOS;
        unreachable = new UnreachableVoters(silent, lasts ? unreachable.sinceNanos() : now, now);
        String who = silent + (silent.size() == 1 ? " does" : " do") + " not answer"
                + (isCopy ? ", and " + changed + " was once moved or restored, so it may wait for all voters" : "");
        int disconnected = (int) silent.stream()
                .filter(each -> !Mesh.CONNECTED.equals(links.get(each)))
                .count();
        long waited = now - unreachable.sinceNanos();
        if (waited < UNREACHABLE_GRACE_NANOS) {
            return Optional.of(new Wait(who));
        }
        if (countAnswering(roster, disconnected, isCopy) >= roster.quorum()
                && waited - UNREACHABLE_GRACE_NANOS < barrierNanos) {
            return Optional.of(new Wait(who + "; waiting up to " + barrierNanos / 1_000_000
                    + " ms more, because a connected voter may still honour an earlier leader's lease"));
        }
        // A repeated command waits anew, because the operator may have started the voter.
        unreachable = null;
        return Optional.of(new Refused(who + ": after this change only " + answering + " of the voters "
                + roster.voters() + " would answer, and a leader needs " + roster.quorum() + ". Start or remove "
                + silent
                + " first; --force makes the change all the same"));
    }

    private static int countAnswering(Roster roster, int silent, boolean hasCopy) {
        return roster.voters().size() - silent - (hasCopy && silent > 0 ? 1 : 0);
    }
}

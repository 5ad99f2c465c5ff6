package dev.regente.election.confirmation;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the {@link FoundingKernel} is told by the rest of its node. */
public sealed interface FoundingAsk extends Ask {
    /**
     * The elections' stores show that this node has voted before. Sent before the start.
     *
     * @param met the peers whose disks the elections have recorded
     */
    record VotedBefore(Set<NodeId> met) implements FoundingAsk {}

    /**
     * The state of the elections. It must be up to date whenever the kernel gets another event.
     *
     * @param leader a leader that this node knows, or null
     * @param hasVoted whether this node has voted since its start
     * @param changed the voters that a leader has set, or {@link Voters#UNKNOWN} if the members were never changed
     * @param term the highest term in which any election of this node has voted, open or not
     */
    record Progress(@Nullable NodeId leader, boolean hasVoted, Voters changed, long term) implements FoundingAsk {
        /** Combines the states of a node's open elections, and reads no more of them than it must. */
        public static <E> Progress ofAll(Iterable<E> elections, Function<E, Progress> read, long term) {
            boolean hasVoted = false;
            for (E each : elections) {
                Progress progress = read.apply(each);
                // Only a node's single election can have changed members.
                if (progress.leader() != null || !progress.changed().isUnknown()) {
                    return progress;
                }
                hasVoted |= progress.hasVoted();
            }
            return new Progress(null, hasVoted, Voters.UNKNOWN, term);
        }
    }

    /** A peer has answered at its address. A report that arrives unasked may be from any machine with that number. */
    record Answer(NodeReport report) implements FoundingAsk {}

    /**
     * A peer has not answered this node's report.
     *
     * @param hangs whether its machine has accepted the connection, as that of a paused process does
     */
    record NoAnswer(NodeId peer, boolean hangs) implements FoundingAsk {}
}

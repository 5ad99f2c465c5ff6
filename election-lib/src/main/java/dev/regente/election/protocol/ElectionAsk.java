package dev.regente.election.protocol;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import java.util.List;

/**
 * A request of the application, or of a protocol that shares the election's connections, to the election on its own
 * node.
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 */
public sealed interface ElectionAsk extends Ask {

    /**
     * Transfers the leadership. Answered by {@link ElectionNotice.HandOffEnded}. It also serves as the application's
     * consent to {@link ElectionNotice.HandOffWanted}.
     *
     * @param target the next leader, or null for the highest-ranked eligible follower
     */
    record HandOff(NodeId target) implements ElectionAsk {}

    /**
     * Transfers the leadership to the highest-ranked eligible follower on behalf of an operator. If the application
     * requires consent to transfers, it is asked first.
     */
    record OfferHandOff() implements ElectionAsk {}

    /** Declines {@link ElectionNotice.HandOffWanted}. */
    record DeclineHandOff(NodeId target, String reason) implements ElectionAsk {}

    /** Gives up the leadership, if this node has it, and does not campaign for {@code forNanos}. */
    record StepDown(long forNanos, String reason) implements ElectionAsk {}

    /**
     * Sets whether this node may be a candidate. A node is eligible when it starts. A leader that becomes ineligible
     * goes on leading.
     */
    record Eligible(boolean eligible, String reason) implements ElectionAsk {}

    /** Keeps the next term above {@code term}, because the application has durable terms of its own. */
    record TermFloor(long term) implements ElectionAsk {
        /** Refuses a number that is not a term. */
        public TermFloor {
            ElectionMessage.checkTerm(term);
        }
    }

    /**
     * Updates the priority of a peer, and whether it is a voter or a witness, as the peer reports them. Which nodes
     * vote is configured, and does not change.
     */
    record Learn(Roster.Member peer) implements ElectionAsk {}

    /**
     * Reports that the monotonic clock of this node stood still for about {@code nanos}, as in a suspended machine, so
     * that a lease that was measured with it may have expired. The host sends this before any later event.
     */
    record ClockGap(long nanos) implements ElectionAsk {}

    /**
     * Ends the leadership that has {@code token}: the application saw its lease run out while the election was
     * extending it.
     */
    record Expired(long token) implements ElectionAsk {}

    /**
     * Replaces this node's earlier data directory, which is lost for good, by the current one (rule R13). Answered by
     * {@link ElectionNotice.ReplaceEnded} once every other voter has sent its record of votes.
     *
     * @param force whether the records of a majority are enough; this node may then contradict a vote from the old
     *     directory that only the missing nodes know of
     */
    record Replace(boolean force) implements ElectionAsk {}

    /**
     * Changes the member list, if this node leads. Answered by {@link ElectionNotice.ChangeEnded}.
     *
     * @param members all members after the change. The first change must list the current voters, with their addresses.
     *     A new voter whose data directory is not given gets the identity that the leader knows for it
     */
    record ChangeMembers(List<Configuration.Member> members) implements ElectionAsk {}

    /**
     * Sends the member list to a peer that has just connected, so that the peer can compare it with its own before
     * anything else arrives (rule R15).
     */
    record TellMembers(NodeId peer) implements ElectionAsk {}

    /**
     * Identifies the process at the other end of a new connection. Sent before its first message (rule R13).
     *
     * @param number a random number of that process
     */
    record Session(NodeId peer, long number) implements ElectionAsk {}

    /**
     * Reports that a peer is connected with another live process that has this node's id and a copy of its data
     * directory (rule R13).
     */
    record CloneIsRunning(NodeId toldBy) implements ElectionAsk {}

    /**
     * Reports that writes do not become durable, although none has failed. The node neither votes nor leads meanwhile.
     *
     * @param reason the problem in words for an operator, or an empty text when the disk works again
     */
    record DiskProblem(String reason) implements ElectionAsk {}

    /** Reports that this node has started a new cluster from a backup (rule R15). Sent before the first message. */
    record NewCluster() implements ElectionAsk {}

    /** Ends this node's part in the election, and releases its leadership. No further event follows. */
    record Close() implements ElectionAsk {}
}

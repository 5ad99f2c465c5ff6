package dev.regente.election.runtime;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.platform.Store;
import dev.regente.election.protocol.ElectionMessage;
import java.util.Map;
import java.util.Optional;

/**
 * A {@linkplain Kernel kernel} with its stores and listeners, ready to run on a node.
 *
 * @param name the name of the kernel and of its {@linkplain dev.regente.election.net channel}; the name must be unique
 *     on the node and the same on all nodes
 * @param kernel the protocol, not started yet
 * @param codec encodes and decodes the kernel's messages
 * @param stores the kernel's stores, by the names that the kernel uses for them
 * @param listener receives the kernel's notices and explanations
 * @param meter derives the metrics of an election, or null if nothing is measured
 * @param election the same object as {@code kernel} if the kernel is an election that a majority of voters confirms,
 *     and otherwise null. The node reads the election's state through this reference
 */
public record KernelSetup<M>(
        String name,
        Kernel<M> kernel,
        MessageCodec<M> codec,
        Map<String, Store> stores,
        Listener listener,
        ElectionMeter meter,
        ElectionKernel election) {

    /** Receives the notices and explanations of a kernel. Called on the event loop: methods must not block. */
    public interface Listener {
        /** Called when the kernel has published a notice; {@code nanos} is the time of the node's monotonic clock. */
        void onNotice(Notice notice, long nanos);

        /** Called when the kernel has explained why it did, refused or ignored something. */
        void onExplanation(Explanation explanation, long nanos);

        /** Called when the kernel has handled an event. */
        default void afterEvent(long nanos) {}

        /** Says why this node may not vote in an election, for the log; empty if it may. */
        default String describeNonVoting() {
            return "";
        }

        /** Describes the state of an election that has no leader, for the log. */
        default String describeLeaderlessState() {
            return "";
        }

        /**
         * Describes how the network or the disk is too slow for the settings of this election; empty if both are fast
         * enough.
         */
        default Optional<String> describeTimingProblem() {
            return Optional.empty();
        }

        /** Called when a peer has connected and sent its profile, before the kernel is told of the new connection. */
        default void onPeerConnected(NodeId peer, String profile) {}

        /** Called when a message of an unnamed election has arrived, before the kernel checks and handles it. */
        default void onElectionMessage(NodeId from, ElectionMessage message) {}

        /**
         * Called when the peer {@code toldBy} has refused this node's connection, because another running process with
         * a copy of this node's data directory is already connected to that peer.
         */
        default void onCloneDetected(NodeId toldBy) {}

        /**
         * Called when disk writes hang or the data directory is gone, and again when the problem is over.
         *
         * @param reason describes the problem; empty when the problem is over
         */
        default void onDiskProblem(String reason) {}

        /**
         * Answers an operator's request, such as a change of the member list. Returns an empty text if the request is
         * not meant for this kernel.
         */
        default String answerAdminRequest(String question, AdminRequest.AdminClientIdentity asker) {
            return "";
        }

        /**
         * Called before the next event if the monotonic clock did not advance for {@code nanos}, because the machine
         * was suspended.
         */
        default void onClockStopped(long nanos) {}
    }
}

package dev.regente.election.runtime;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.storage.Store;
import dev.regente.election.tcp.AdminRequest;
import java.util.Map;
import java.util.Optional;

/**
 * A kernel with its stores and listeners, ready to run on a node.
 *
 * @param name unique on the node; also the name of its channel, so the same on all nodes
 * @param kernel the protocol, not started yet
 * @param codec the binary form of its messages
 * @param stores by the name that the kernel uses
 * @param listener receives the kernel's notices and explanations
 * @param meter null if nothing is measured
 * @param election the kernel itself if it is an election confirmed by a majority, so that the node can read its state; else null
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
        /** The kernel has published a notice, at this time of the node's monotonic clock. */
        void published(Notice notice, long nanos);

        /** The kernel has explained why it did, refused or ignored something. */
        void explained(Explanation explanation, long nanos);

        /** Describes the state of an election that has no leader, for the log. */
        default String describe() {
            return "";
        }

        /**
         * Describes how the network or the disk is too slow for the settings of this election; empty if both are fast
         * enough.
         */
        default Optional<String> slowness() {
            return Optional.empty();
        }

        /** A peer has connected and sent its profile. Called before the kernel gets {@code LinkUp}. */
        default void connected(NodeId peer, String profile) {}

        /**
         * Called when a peer has refused this node, because another live process with a copy of the same data
         * directory is connected to that peer.
         */
        default void cloneIsRunning(NodeId toldBy) {}

        /**
         * Called when writes hang or the data directory is gone, with the reason; and with an empty text when the
         * problem is over.
         */
        default void diskProblem(String reason) {}

        /** Answers an admin request. Returns an empty text if the request is not meant for this kernel. */
        default String asked(String question, AdminRequest.Asker asker) {
            return "";
        }

        /** The monotonic clock did not advance for {@code nanos}: the machine was suspended. Called before the next event. */
        default void clockStopped(long nanos) {}
    }
}

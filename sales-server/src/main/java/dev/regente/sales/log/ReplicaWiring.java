package dev.regente.sales.log;

import dev.regente.election.Attachment;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionRequest;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.MemberChanges;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.sales.replica.ReplicaKernel;
import dev.regente.sales.replica.ReplicaLog;
import dev.regente.sales.replica.ReplicaMessage;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sales.replica.VotingStatus;
import java.time.Duration;
import java.util.List;

/**
 * Connects a node's replica of the log with the leader election on the same node. It translates the election's events
 * into requests to the replica ({@link Ask}), and the replica's events ({@link Notice}) into requests to the election.
 * Both the server and the simulator use this class.
 */
public final class ReplicaWiring {
    /** The name of the replica's attachment, by which peers see that a node has a replicated log. */
    public static final String NAME = "replica";

    private ReplicaWiring() {}

    /**
     * Returns the status with which a replica begins if its journal is empty.
     *
     * @param knownDisk whether the election has used this data directory before. An empty journal then does not prove
     *     that the node never had entries: the directory may have replaced a lost one
     */
    public static VotingStatus chooseInitialStatus(boolean knownDisk) {
        return knownDisk ? VotingStatus.LEARNS : VotingStatus.WAITS;
    }

    /**
     * Creates the attachment that runs a replica on the election's event loop and connections. The election must be
     * built with {@code asksBeforeHandOff}, so that the replica can prepare each leadership transfer.
     */
    public static Attachment<ReplicaMessage> createAttachment(ReplicaKernel replica) {
        return Attachment.of(NAME, replica, new ReplicaCodec())
                .keepsAll(ReplicaLog.STORE, ReplicaKernel::replacesEarlierRecords)
                .fromElection(ReplicaWiring::toReplicaRequests)
                .toElection(ReplicaWiring::toElectionRequests)
                .whenReturnedFromCopy(ReplicaRequest.RestoredFromCopy::new)
                .followsMembers(new MemberChanges() {
                    @Override
                    public List<Ask> changed(Roster members, boolean isFirstDisk) {
                        return List.of(new ReplicaRequest.Members(members, isFirstDisk));
                    }

                    @Override
                    public String whyNotYet(Roster next) {
                        return replica.findMembershipChangeBlocker(next);
                    }

                    @Override
                    public String whyNoPart() {
                        return replica.hasConflict()
                                ? "it has acknowledged log entries that the other nodes lack. Keep its data directory,"
                                        + " and see \"Bring sales back\" in docs/sales/operations.md"
                                : "";
                    }
                });
    }

    /** Converts an event of the election to requests for the replica. */
    public static List<Ask> toReplicaRequests(ElectionEvent event) {
        return switch (event.kind()) {
            case ELECTED -> List.of(new ReplicaRequest.Lead(event.term()));
            case REVOKED -> List.of(new ReplicaRequest.EndLead(event.term()));
            case HAND_OFF_WANTED -> List.of(new ReplicaRequest.PrepareHandOff(event.node()));
            // A completed transfer has already ended the leadership, so there is nothing to cancel.
            case HAND_OFF_ENDED ->
                event.reason().equals("done") ? List.of() : List.of(new ReplicaRequest.CancelHandOff());
            default -> List.of();
        };
    }

    /** Converts a notice of the replica to requests for the election. */
    public static List<ElectionRequest> toElectionRequests(Notice notice) {
        if (notice instanceof ReplicaNotice.TermFloor floor) {
            return List.of(new ElectionRequest.TermFloor(floor.term()));
        } else if (notice instanceof ReplicaNotice.Eligible eligible) {
            return List.of(new ElectionRequest.Eligible(eligible.eligible(), eligible.reason()));
        } else if (notice instanceof ReplicaNotice.StepDown stepDown) {
            return List.of(new ElectionRequest.StepDown(Duration.ofNanos(stepDown.durationNanos()), stepDown.reason()));
        } else if (notice instanceof ReplicaNotice.HandOffReady ready) {
            return List.of(new ElectionRequest.HandOff(ready.target()));
        } else if (notice instanceof ReplicaNotice.HandOffAbandoned abandoned) {
            return List.of(new ElectionRequest.DeclineHandOff(abandoned.target(), abandoned.reason()));
        } else {
            return List.of();
        }
    }
}

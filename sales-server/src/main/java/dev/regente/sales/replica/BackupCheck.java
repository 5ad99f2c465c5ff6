package dev.regente.sales.replica;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.TreeSet;

/**
 * Keeps a restored node apart from logs that do not begin at its backup, until it stores its first entry.
 *
 * <p>A replica takes all entries below its base for committed, and acknowledges them without storing them. That is
 * wrong if the base is a backup and the coordinator began with an older one, or with none. So the node asks each voter
 * where its log begins. The question is a {@link ReplicaMessage.Fetch}.
 */
final class BackupCheck {
    private static final String ASK = "backup-ask";
    private static final String OVERDUE = "backup-overdue";

    private final ReplicaState state;
    private final ReplicaLog log;
    /** The peers whose logs begin at this node's backup. */
    private final TreeSet<NodeId> confirmed = new TreeSet<>();
    /** The connected peers that have sent something, but no confirmation. */
    private final TreeSet<NodeId> unconfirmed = new TreeSet<>();
    /** The last coordinator whose entries this node has ignored; null if there is none. */
    private NodeId ignoredCoordinator;
    /** Whether this node waits for more than absent peers, so that the timer {@link #OVERDUE} was started. */
    private boolean isInDoubt;

    BackupCheck(ReplicaState state) {
        this.state = state;
        this.log = state.log;
    }

    void onStarted() {
        updateEligibility();
        askPeers();
    }

    private void askPeers() {
        if (log.isOnlyBackup()) {
            state.others.stream()
                    .filter(peer -> !confirmed.contains(peer))
                    .forEach(peer -> ask(peer, log.promisedTerm()));
            state.startTimer(ASK, 4 * state.config.timing().beat());
        }
    }

    /** Fetches after a position that contradicts the backup, so that no peer answers with entries. */
    private void ask(NodeId peer, long term) {
        Position backup = log.base();
        state.host.send(peer, new ReplicaMessage.Fetch(term, new Position(backup.term() + 1, backup.index()), backup));
    }

    /** Returns true if the sender is not confirmed, so that the rest of the replica must not see this message. */
    boolean intercept(NodeId from, ReplicaMessage message) {
        if (!log.isOnlyBackup() || confirmed.contains(from)) {
            return false;
        }
        unconfirmed.add(from);
        if (message instanceof ReplicaMessage.FetchCompacted answer
                && answer.base().equals(log.base())) {
            confirmed.add(from);
            unconfirmed.remove(from);
        } else if (message instanceof ReplicaMessage.FetchRefused refused
                && refused.promised() > 0
                && refused.promised() != refused.term()) {
            // A peer answers only in the term that it has promised.
            ask(from, refused.promised());
        } else if (message instanceof ReplicaMessage.Append || message instanceof ReplicaMessage.Install) {
            ignoredCoordinator = from;
        }
        return true;
    }

    /** Forgets a peer, because it may come back with another backup, or not at all. */
    void onLinkDown(NodeId peer) {
        confirmed.remove(peer);
        unconfirmed.remove(peer);
        if (peer.equals(ignoredCoordinator)) {
            ignoredCoordinator = null;
        }
    }

    boolean onTimer(String timer) {
        switch (timer) {
            case ASK -> askPeers();
            case OVERDUE -> state.host.publish(new ReplicaNotice.BackupUnconfirmed(log.base(), true));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Keeps this node from leading while it waits for a majority or for its coordinator. Called after every event. */
    void updateEligibility() {
        if (ignoredCoordinator != null && confirmed.contains(ignoredCoordinator)) {
            ignoredCoordinator = null;
        }
        boolean waits = log.isOnlyBackup() && (ignoredCoordinator != null || !isConfirmedByMajority());
        if (waits != state.isBackupUnconfirmed()) {
            state.setBackupUnconfirmed(waits);
            state.host.publish(
                    waits
                            ? new ReplicaNotice.BackupUnconfirmed(log.base(), false)
                            : new ReplicaNotice.BackupConfirmed());
        }
        if (isInDoubt != (waits && !unconfirmed.isEmpty())) {
            isInDoubt = !isInDoubt;
            if (isInDoubt) {
                state.startTimer(OVERDUE, state.config.timing().silence());
            } else {
                state.host.stopTimer(OVERDUE);
            }
        }
    }

    private boolean isConfirmedByMajority() {
        long count = state.roster.voters().stream()
                .filter(voter -> voter.equals(state.self) || confirmed.contains(voter))
                .count();
        return count >= state.roster.quorum();
    }

    void saveOrRestoreFields(StateFields fields) {
        fields.nodes("confirmed", confirmed);
        fields.nodes("unconfirmed", unconfirmed);
        isInDoubt = fields.flag("inDoubt", isInDoubt);
        ignoredCoordinator = fields.node("ignoredCoordinator", ignoredCoordinator);
    }
}

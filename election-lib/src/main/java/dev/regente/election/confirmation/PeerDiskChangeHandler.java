package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage.ReplaceAccepted;
import dev.regente.election.protocol.ElectionMessage.ReplaceRefused;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Rule;

/**
 * Answers a peer whose disk replaces a lost one or was restored from an older copy, and stops counting the votes that
 * the peer has forgotten (rule R13). {@link Admission} is the counterpart that runs on that peer.
 *
 * <p>A restore raises the {@linkplain dev.regente.election.confirmation boot number} by {@link TermRecord.Disk#LEAP}.
 * The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 */
record PeerDiskChangeHandler(
        LocalNode node, Voter voter, Outbox outbox, Peers peers, Admission admission, Admission.Listener listener) {
    /** Handles the request of a new disk to replace the one known under the sender's id. */
    void handleReplaceRequest(NodeId from, int boot, long identity) {
        Long known = peers.findIdentity(from);
        boolean isNewDisk = known == null || known != identity;
        String why = null;
        if (known != null && isNewDisk && peers.hasRecentMessage(from)) {
            why = "the old disk still speaks";
        } else if (!admission.isAdmitted() && !admission.isRestoredFromCopy()) {
            why = "is new itself";
            if (isNewDisk) {
                // A new disk has relied on no vote of the peer's old one.
                replaceDisk(from, identity);
            }
            // The peer waits for this disk's admission, and that needs a message of the peer.
            peers.lowerNewestBootNumber(from, boot);
            admission.handleLostDisk(from);
        }
        if (why != null) {
            node.explain("refused-replace", "from", from, "reason", why);
            node.send(from, new ReplaceRefused(boot, why));
            return;
        }
        if (isNewDisk) {
            node.explain("replaced", "node", from);
            replaceDisk(from, identity);
        } else if (boot >= TermRecord.Disk.LEAP) {
            handleRestoredDisk(from, boot);
        }
        long lease = voter.termRecord().leaseNanos();
        // If this node's own disk was restored, it may lack its newest votes. The terms of those votes are less than
        // LEAP above the stored term, so adding LEAP covers them all, unless the terms have jumped since the backup.
        long promised = voter.promisedTerm() + (admission.isRestoredFromCopy() ? TermRecord.Disk.LEAP : 0);
        outbox.send(from, new ReplaceAccepted(identity, boot, promised, lease));
    }

    /**
     * Updates the disk identity that this node has recorded for a peer, if the peer's answer comes from a different
     * disk. The answer can be trusted, because only an admitted disk sends it. This node may have missed the
     * replacement of the peer's disk if its own disk was restored, or if it knows the peer only from the member list.
     */
    void updateDiskIdentity(NodeId from, long identity, ReplaceAccepted answer) {
        Long known = peers.findIdentity(from);
        if (!admission.awaits(answer) || known == null || known == identity) {
            return;
        }
        if (admission.isRestoredFromCopy() || peers.isKnownAsAdded(from)) {
            replaceDisk(from, identity);
        }
    }

    private void replaceDisk(NodeId peer, long identity) {
        peers.replaceDisk(peer, identity);
        listener.onDiskReplaced(peer);
    }

    /**
     * Handles the request of a known disk, restored from a copy, to vote again. The caller recognises this case by a
     * boot number of at least {@code LEAP}, which only a restore produces.
     */
    private void handleRestoredDisk(NodeId from, int boot) {
        if (peers.recordReadmissionRequest(from, boot)) {
            node.publish(new ElectionNotice.DiskReturned(from));
        }
        listener.onVotesForgotten(from);
    }

    /** Handles the discovery that a peer has forgotten a vote that it gave to this node. */
    void handleForgottenVote(NodeId from, int boot, long term) {
        if (node.enforces(Rule.PEERS_REMEMBER)) {
            node.explain("returned-disk", "of", from, "hadPromised", term);
            peers.markVoteForgotten(from);
            listener.onVotesForgotten(from);
            sendRestoredDiskNotice(from, boot);
        }
    }

    /**
     * Tells a peer that its disk seems to be an older copy. The suspicion may be wrong, because the message that caused
     * it may merely have been delayed; the peer then ignores the notice.
     */
    void sendRestoredDiskNotice(NodeId peer, int boot) {
        if (node.enforces(Rule.PEERS_REMEMBER) && node.otherVoters().contains(peer)) {
            node.send(peer, new ReplaceRefused(boot, ReplaceRefused.RETURNED));
        }
    }
}

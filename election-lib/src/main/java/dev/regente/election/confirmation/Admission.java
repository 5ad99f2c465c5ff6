package dev.regente.election.confirmation;

import dev.regente.election.confirmation.NonVoting.Cause;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.Greeting;
import dev.regente.election.protocol.ElectionMessage.ReplaceAccepted;
import dev.regente.election.protocol.ElectionMessage.ReplaceRefused;
import dev.regente.election.protocol.ElectionMessage.ReplaceRequest;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Rule;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether this node may vote with its current {@linkplain dev.regente.election.confirmation disk}. This is rule
 * R13 in {@code docs/internals/protocol/confirmation.md}.
 *
 * <p>A node with an empty disk cannot know whether it has voted before, with an earlier disk. It therefore follows the
 * leader, but neither votes nor acknowledges heartbeats, until it is <i>admitted</i>. That happens in any of these
 * cases:
 *
 * <ul>
 * <li>A majority of the nodes is new, so that they form a new cluster.
 * <li>All other voters confirm that they never knew another disk for this node.
 * <li>An operator has requested a <i>replacement</i> of the earlier disk, and every other voter has sent its record of
 * votes. Voters that have lost their own disks are excepted.
 * </ul>
 *
 * <p>Votes may be missing in two more cases: the disk was restored from an older copy (the code calls this a
 * <i>returned</i> disk), or a clone (another process on a copy of the disk) has taken part in elections. In both cases
 * the node goes through a replacement without an operator, because the disk is known to belong to this node.
 */
final class Admission {
    static final String RETRY = "ADMISSION";

    /** Is notified when this node or a peer gains or loses its right to vote. */
    interface Listener {
        /**
         * Called when this disk may vote from now on. {@code promisedTerm} is the highest term in which other nodes may
         * have voted, or 0 if none has voted.
         */
        void onAdmitted(long promisedTerm);

        /** Called when a peer's disk was replaced. The votes and acknowledgements of the old disk no longer count. */
        void onDiskReplaced(NodeId peer);

        /** Called when a peer has forgotten its votes and acknowledgements, which do not count any more. */
        void onVotesForgotten(NodeId peer);

        /** Called when this disk loses its right to vote until it is admitted again. */
        void onVoteLost();
    }

    private final LocalNode node;
    private final Voter voter;
    private final Outbox outbox;
    private final Peers peers;
    private final Follower follower;
    private final Listener listener;

    /** The voters that know this disk, and no other one under this node's id. */
    private final TreeSet<NodeId> knowThisDisk = new TreeSet<>();
    /** The voters among {@link #knowThisDisk} that were new themselves. */
    private final TreeSet<NodeId> alsoNew = new TreeSet<>();
    /**
     * The nodes that formed a new cluster together with this node, with the identities of their disks. Greetings to
     * these nodes still say that this node is new, even after its admission, so that they can count it towards their
     * own admission.
     */
    private final TreeMap<NodeId, Long> founders = new TreeMap<>();
    /** The voters that know another disk under this node's id. */
    private final TreeSet<NodeId> knowAnotherDisk = new TreeSet<>();

    private boolean replacing;
    private boolean forced;
    /** The promised terms of the voters that have accepted this disk as the replacement of the lost one. */
    private final TreeMap<NodeId, Long> accepted = new TreeMap<>();
    /** The voters that have lost their disks too, and have asked this node to accept their new disks. */
    private final TreeSet<NodeId> alsoLost = new TreeSet<>();

    private long longestLeaseNanos;

    /** Why this disk cannot be written for now; empty if it can. */
    private String diskProblem = "";
    /** See {@link ElectionAsk.Participate}. */
    private String whyHeld = "";

    private boolean mayFound = true;
    /** See {@link ElectionAsk.ProtectWrites}. */
    private boolean protectsWrites;

    Admission(LocalNode node, Voter voter, Outbox outbox, Peers peers, Follower follower, Listener listener) {
        this.node = node;
        this.voter = voter;
        this.outbox = outbox;
        this.peers = peers;
        this.follower = follower;
        this.listener = listener;
    }

    /** Returns whether this node may vote and acknowledge. */
    boolean isAdmitted() {
        return voter.termRecord().disk().admitted() || !node.enforces(Rule.MUTE_WHEN_NEW);
    }

    /** Returns whether this disk was restored from an older copy, and has not been admitted since. */
    boolean isRestoredFromCopy() {
        return voter.termRecord().disk().returned();
    }

    private boolean isNonVoting() {
        return node.hasVote() && !isAdmitted();
    }

    /** Returns the text of {@link #findObstacle}, or null if this node may vote. */
    String findNonVotingReason() {
        NonVoting obstacle = findObstacle();
        return obstacle == null ? null : obstacle.toRecordedText();
    }

    /** Returns why this node may not vote, or null if it may. */
    NonVoting findObstacle() {
        NodeId shownBy = voter.termRecord().conflicts().staleBy();
        if (shownBy != null) {
            return NonVoting.of(Cause.STALE, List.of(shownBy), voter.promisedTerm());
        }
        if (!diskProblem.isEmpty() && node.hasVote()) {
            return NonVoting.of(Cause.DISK_PROBLEM, diskProblem);
        }
        // A new disk waits for its peers anyway, which says more than that it is looking for them.
        if (!whyHeld.isEmpty() && !(whyHeld.equals(ElectionAsk.Participate.LOOKING) && isNonVoting())) {
            return NonVoting.of(Cause.HELD, whyHeld);
        }
        if (replacing && needsMemberList()) {
            return NonVoting.of(node.hasVote() ? Cause.REPLACES_AS_ONLY_VOTER : Cause.REPLACES_AS_OBSERVER, "");
        }
        if (!isNonVoting()) {
            return null;
        }
        if (replacing && mayLackWritesOfThirdVoter() && knowsEveryTerm()) {
            Cause cause = isRestoredFromCopy() ? Cause.RESTORED_AMONG_TWO : Cause.REPLACES_AMONG_TWO;
            return NonVoting.of(cause, listPossibleThirdVoters(), 0);
        }
        if (isRestoredFromCopy()) {
            return NonVoting.of(Cause.RESTORED, listOtherVotersExcept(accepted.keySet()), 0);
        }
        if (replacing) {
            List<NodeId> silent = List.copyOf(new TreeSet<>(listOtherVotersExcept(accepted.keySet())));
            List<NodeId> silentAndNew = silent.stream()
                    .filter(each -> alsoNew.contains(each) && !alsoLost.contains(each))
                    .toList();
            return alsoLost.containsAll(silent)
                    ? NonVoting.of(Cause.REPLACES_WITH_OTHERS_LOST, silent, 0)
                    : new NonVoting(Cause.REPLACES, silent, silentAndNew, 0, "");
        }
        boolean isNewCluster = !voter.termRecord().conflicts().earlierDisks().isEmpty();
        Cause unknown = isNewCluster ? Cause.EARLIER_CLUSTER : Cause.UNKNOWN;
        return knowAnotherDisk.isEmpty()
                ? NonVoting.of(Cause.NEW, listOtherVotersExcept(knowThisDisk), 0)
                : NonVoting.of(unknown, knowAnotherDisk, node.self().number());
    }

    /** Returns the voters whose answers would admit this disk; empty if it is admitted, or needs an operator. */
    List<NodeId> findAwaitedVoters() {
        if (!isNonVoting() || (!replacing && !knowAnotherDisk.isEmpty())) {
            return List.of();
        }
        return listOtherVotersExcept(replacing ? accepted.keySet() : knowThisDisk);
    }

    /** Suspends voting because of {@code problem}. An empty string resumes voting. */
    void setDiskProblem(String problem) {
        diskProblem = problem;
    }

    void protectWrites() {
        protectsWrites = true;
    }

    boolean isHeld() {
        return !whyHeld.isEmpty();
    }

    /** Applies the restrictions of {@link ElectionAsk.Participate}. */
    void restrict(String reason, boolean foundsCluster) {
        boolean becomesNew = foundsCluster && !mayFound;
        whyHeld = reason;
        mayFound = foundsCluster;
        if (node.isStarted() && isNonVoting()) {
            if (becomesNew) {
                node.connectedPeers().forEach(this::sendGreeting);
            }
            admitIfPeersKnowThisDisk();
            scheduleRetry();
        }
    }

    /** Forgets what the previous voters have said about this disk. */
    void onVotersReplaced() {
        knowThisDisk.clear();
        alsoNew.clear();
        knowAnotherDisk.clear();
        accepted.clear();
        alsoLost.clear();
    }

    /**
     * Returns whether this node must first learn the member list from a running node, because its settings list no
     * voter that could accept its disk.
     */
    private boolean needsMemberList() {
        if (node.hasVote()) {
            return node.otherVoters().isEmpty() && !isRestoredFromCopy();
        }
        return voter.termRecord().configuration() == null && !follower.isFollowing();
    }

    private List<NodeId> listOtherVotersExcept(Collection<NodeId> nodes) {
        return node.otherVoters().stream().filter(each -> !nodes.contains(each)).toList();
    }

    void start() {
        replacing = !isAdmitted() && (replacing || voter.termRecord().disk().replacing());
        if (replacing && node.hasVote()) {
            requestReplacement();
        }
        if (isRestoredFromCopy()) {
            node.explain(Explanation.NON_VOTING, "reason", findNonVotingReason());
            completeReplacementIfAccepted();
        }
        admitIfPeersKnowThisDisk();
        scheduleRetry();
    }

    /** Continues a replacement with the member list that this node has just learned. */
    void onMembersChanged() {
        // If the field differs from the stored flag, the replacement has not really begun. That happens when a node
        // with a replaced or restored disk started as an observer, and has now learned that it is a voter.
        if (isNonVoting() && replacing != voter.termRecord().disk().replacing()) {
            startReplacement(forced);
        }
    }

    /**
     * Repeats the requests for admission after this node has adopted a newer member list. That list may name further
     * voters. And if this node had no vote until now, it has stopped repeating its requests.
     */
    void askAgainAfterChange() {
        boolean hasBegun = replacing && voter.termRecord().disk().replacing();
        boolean isNew = !replacing && !voter.termRecord().disk().replacing();
        if (isNonVoting() && (hasBegun || isNew) && node.enforces(Rule.ASK_AGAIN_AFTER_CHANGE)) {
            resendRequests();
            // A new disk may have waited only for a voter that was removed. A list that names this node alone proves
            // nothing, because it may come from an observer that has missed the cluster's growth.
            if (!node.otherVoters().isEmpty()) {
                admitIfPeersKnowThisDisk();
            }
        }
    }

    private void scheduleRetry() {
        if (isNonVoting()) {
            node.startTimer(RETRY, node.settings().timeoutNanos());
        }
    }

    /** Repeats the requests to voters that have not answered, because a message may have been lost. */
    void resendRequests() {
        if (!isAdmitted()) {
            if (replacing) {
                requestReplacement();
                // Check again, because the voter that has not answered may have been removed from the cluster.
                completeReplacementIfAccepted();
            } else {
                listOtherVotersExcept(knowThisDisk).forEach(this::sendGreeting);
            }
            scheduleRetry();
        }
    }

    // ------------------------------------------------------------------ greetings

    /** Sends the first message to a peer. */
    void sendGreeting(NodeId peer) {
        sendGreeting(peer, isNonVoting() && !knowThisDisk.contains(peer));
    }

    /** Sends a greeting that asks the peer for a greeting in return. */
    void requestGreeting(NodeId peer) {
        sendGreeting(peer, true);
    }

    /**
     * Answers a greeting. The answer asks for no reply, because two nodes that do not know each other would otherwise
     * greet each other for ever.
     */
    void answerGreeting(NodeId peer) {
        sendGreeting(peer, false);
    }

    private void sendGreeting(NodeId peer, boolean wantsAnswer) {
        boolean follows = follower.isFollowing();
        long known = voter.termRecord().disk().peers().findIdentity(peer);
        boolean isNew = (mayFound && isNonVoting() && !isRestoredFromCopy())
                || (known != 0 && known == founders.getOrDefault(peer, 0L));
        node.send(
                peer,
                new Greeting(
                        follows ? follower.leader() : null,
                        follows ? follower.term() : 0,
                        voter.promisedTerm(),
                        known,
                        isNew,
                        wantsAnswer));
    }

    /** Evaluates what the greeting of a peer says about this disk. */
    void handleGreeting(NodeId from, Greeting greeting) {
        if (!isNonVoting()
                || isRestoredFromCopy()
                || !node.otherVoters().contains(from)
                || greeting.knownIdentity() == 0) {
            return;
        }
        if (greeting.knownIdentity() == node.identity()) {
            knowAnotherDisk.remove(from);
            knowThisDisk.add(from);
            if (greeting.isNew()) {
                alsoNew.add(from);
            }
            admitIfPeersKnowThisDisk();
        } else if (knowAnotherDisk.add(from)) {
            node.explain(Explanation.NON_VOTING, "reason", findNonVotingReason());
            if (node.settings().keepsNothing() && greeting.knownIdentity() < 0) {
                // The peer knows an earlier process of this node that had no disk, so no operator is needed.
                startReplacement(false);
            }
        }
    }

    private void admitIfPeersKnowThisDisk() {
        if (isHeld()) {
            return;
        }
        boolean canFormCluster = mayFound && alsoNew.size() + 1 >= node.quorum() && !(replacing && needsMemberList());
        boolean knownToAll = !replacing && knowThisDisk.containsAll(node.otherVoters());
        if (isNonVoting() && !isRestoredFromCopy() && knowAnotherDisk.isEmpty() && (canFormCluster || knownToAll)) {
            if (canFormCluster) {
                alsoNew.forEach(each -> founders.put(each, peers.findIdentity(each)));
            }
            if (voter.isCopy()) {
                // This empty disk is a copy that was made before the first vote. The original disk may have voted since
                // then.
                requestRecordsOfOwnVotes();
                completeReplacementIfAccepted();
            } else if (knownToAll && mayMissTermsOfOtherLists(knowThisDisk)) {
                // The only other voter may never have met a lost disk that has voted with a third one.
                long highestPromise = skipTerms(0);
                voter.admitWithVotesAboveTerm(highestPromise, node.settings().barrierNanos());
                announceAdmission(highestPromise);
            } else {
                replacing = false;
                voter.admit();
                announceAdmission(0);
            }
        }
    }

    private void announceAdmission(long promisedTerm) {
        node.stopTimer(RETRY);
        node.connectedPeers().forEach(this::sendGreeting);
        listener.onAdmitted(promisedTerm);
    }

    // ------------------------------------------------------------------ replacing, the new disk's side

    /** Starts to replace the earlier disk of this node, which is lost for good according to an operator. */
    void startReplacement(boolean force) {
        if (!node.hasVote() && !isAdmitted() && !node.isStarted()) {
            // The settings list this node as an observer, but the lost disk may have become a voter since.
            replacing = true;
            forced = force;
            return;
        }
        if (!isNonVoting()) {
            if (!node.isStarted()) {
                node.explain(Explanation.NOTHING_TO_REPLACE);
            }
            node.publish(
                    new ElectionNotice.ReplaceEnded(false, "this disk has a record of its own: nothing to replace"));
            return;
        }
        replacing = true;
        forced = force;
        voter.markReplacing();
        requestReplacement();
        scheduleRetry();
        completeReplacementIfAccepted();
    }

    private void requestReplacement() {
        // The outbox sends these requests only once the durable record says that this disk replaces a lost one.
        listOtherVotersExcept(accepted.keySet()).forEach(each -> outbox.send(each, new ReplaceRequest()));
    }

    /**
     * Updates the disk identity that this node has recorded for a peer, if the peer's answer comes from a different
     * disk. The answer can be trusted, because only an admitted disk sends it. This node may have missed the
     * replacement of the peer's disk if its own disk was restored, or if it knows the peer only from the configuration.
     */
    void updatePeerDiskIdentity(NodeId from, long identity, ReplaceAccepted answer) {
        Long known = peers.findIdentity(from);
        boolean isForThisDisk = answer.toIdentity() == node.identity() && answer.toBoot() == node.boot();
        if (!replacing || !isForThisDisk || known == null || known == identity) {
            return;
        }
        Configuration members = voter.termRecord().configuration();
        boolean isAsAdded = members != null
                && members.member(from).filter(each -> each.identity() == known).isPresent();
        if (isRestoredFromCopy() || isAsAdded) {
            replacePeerDisk(from, identity);
        }
    }

    void handleReplaceAccepted(NodeId from, ReplaceAccepted answer) {
        boolean isForThisDisk = answer.toIdentity() == node.identity() && answer.toBoot() == node.boot();
        if (replacing && isForThisDisk && node.otherVoters().contains(from)) {
            accepted.put(from, answer.promisedTerm());
            longestLeaseNanos = Math.max(longestLeaseNanos, answer.leaseNanos());
            completeReplacementIfAccepted();
            if (isNonVoting() && mayLackWritesOfThirdVoter()) {
                node.explain(Explanation.NON_VOTING, "reason", findNonVotingReason());
            }
        }
    }

    void handleReplaceRefused(NodeId from, ReplaceRefused answer) {
        if (answer.toBoot() != node.boot()) {
            return;
        }
        // The notice names no disk. If its sender knows another one under this id, it was meant for that disk.
        boolean isForOtherDisk = knowAnotherDisk.contains(from) && node.enforces(Rule.NOTICE_ONLY_FOR_KNOWN_DISK);
        if (answer.reason().equals(ReplaceRefused.RETURNED)
                && node.hasVote()
                && (isAdmitted() || !(replacing || isForOtherDisk))) {
            handleRestoredDisk(from);
        } else if (replacing) {
            node.explain("replace-refused", "by", from, "reason", answer.reason());
        }
    }

    /**
     * Stops voting, because a peer has shown that this disk is an outdated copy. Voting resumes once the other voters
     * have reported the votes that may be missing from the copy.
     */
    private void handleRestoredDisk(NodeId toldBy) {
        node.explain(ElectionKernel.RETURNED_FROM_COPY, "toldBy", toldBy, "promised", voter.promisedTerm());
        listener.onVoteLost();
        requestRecordsOfOwnVotes();
    }

    /**
     * Stops voting because a peer reports that another live process uses a copy of this disk. Neither process can know
     * which votes the other process gives.
     */
    void handleRunningClone(NodeId toldBy) {
        // The peer repeats its report for as long as both processes run.
        if (node.isStarted()
                && node.hasVote()
                && isAdmitted()
                && !node.otherVoters().isEmpty()) {
            giveUpVote(toldBy, 0);
        }
    }

    /**
     * Stops voting if a peer's refusal says that another process has used this disk. This applies even while a
     * replacement is in progress. Returns whether the refusal was of that kind.
     */
    boolean tryHandleDiskUsedByOtherProcess(NodeId from, ReplaceRefused refusal) {
        // A peer of release 0.5.0 or earlier does not send the boot number that the other process used. Its refusal is
        // recognised by the reason alone.
        boolean isReturned = refusal.reason().equals(ReplaceRefused.RETURNED) && node.hasVote() && isAdmitted();
        if (refusal.toBoot() != node.boot() || (refusal.parseUsedBoot() == 0 && !isReturned)) {
            return false;
        }
        giveUpVote(from, refusal.parseUsedBoot());
        return true;
    }

    /**
     * Stops voting, and seeks admission again as a restored disk would. The node takes a boot number above {@code
     * usedBoot}, the one that the other process has used.
     */
    private void giveUpVote(NodeId toldBy, int usedBoot) {
        listener.onVoteLost();
        voter.markSuperseded(usedBoot);
        node.explain(ElectionKernel.RETURNED_FROM_COPY, "toldBy", toldBy, "promised", voter.promisedTerm());
        // Discard the answers received so far, because the other process may have voted after they were given.
        accepted.clear();
        alsoLost.clear();
        // Peers take each restart of a copy that has asked them before for a later copy. That must not cancel the force
        // with which an operator ends the wait among two voters.
        forced &= !isRestoredFromCopy() || protectsWrites;
        replacing |= isRestoredFromCopy();
        if (replacing && node.hasVote()) {
            requestReplacement();
            scheduleRetry();
            completeReplacementIfAccepted();
        } else {
            node.connectedPeers().forEach(this::sendGreeting);
        }
    }

    /** Asks all other voters for the votes that a newer version of this disk may have given. */
    private void requestRecordsOfOwnVotes() {
        voter.markRestoredFromCopy();
        replacing = true;
        requestReplacement();
        scheduleRetry();
    }

    private void completeReplacementIfAccepted() {
        if (!isNonVoting() || needsMemberList() || isHeld()) {
            return;
        }
        boolean knowsEnough = knowsEveryTerm() && !mayLackWritesOfThirdVoter();
        if (replacing && (knowsEnough || (forced && accepted.size() + 1 >= node.quorum()))) {
            replacing = false;
            long highestPromise = computeHighestForgottenTerm();
            knowAnotherDisk.clear();
            voter.admitWithVotesAboveTerm(
                    highestPromise, Math.max(longestLeaseNanos, node.settings().barrierNanos()));
            announceAdmission(highestPromise);
        }
    }

    /**
     * Returns the highest term that a node may have won with a vote of the lost or outdated disk. If the answers do not
     * show that term, skips so many terms that it is left behind.
     */
    private long computeHighestForgottenTerm() {
        long answered = accepted.values().stream().reduce(0L, Math::max);
        if (mayMissTermsOfOtherLists(accepted.keySet())) {
            return skipTerms(answered);
        }
        return isRestoredFromCopy() && accepted.isEmpty() ? voter.promisedTerm() + TermRecord.Disk.LEAP : answered;
    }

    /**
     * Returns whether the voters before or after the present ones may have won a term that none of these nodes knows.
     * Only a majority of the present voters is sure to share a node with their majorities, and one of two is no majority.
     */
    private boolean mayMissTermsOfOtherLists(Collection<NodeId> answered) {
        return voter.termRecord().configuration() != null
                && node.enforces(Rule.ABOVE_TERMS_OF_OTHER_LISTS)
                && node.otherVoters().stream().filter(answered::contains).count() < node.quorum();
    }

    private long skipTerms(long answeredTerm) {
        long stored = Math.max(
                voter.promisedTerm(), voter.termRecord().configuration().term());
        return Math.max(answeredTerm, stored) + TermRecord.Disk.LEAP;
    }

    /**
     * Returns whether the records of votes received so far cover every term in which a node has led or may still win.
     * That is the case if all other voters have sent their records.
     *
     * <p>It is also the case if the missing voters have all lost their disks, and the voters that have answered include
     * a member of every possible majority, because each such term has the votes of a majority. Nodes that run without a
     * data directory skip the majority condition, because they are allowed to reuse the token of an earlier leader.
     */
    private boolean knowsEveryTerm() {
        int voters = node.otherVoters().size() + 1;
        if (accepted.keySet().containsAll(node.otherVoters())) {
            return true;
        }
        return alsoLost.containsAll(listOtherVotersExcept(accepted.keySet()))
                && (node.settings().keepsNothing() || accepted.size() + node.quorum() > voters);
    }

    /**
     * Returns whether the earlier disk may have acknowledged writes of which the other voter knows nothing. One of two
     * voters is no majority, so it may have missed that a third voter was added, or that a removal was never completed.
     * Skipping terms keeps tokens unique in that case, but brings no write back.
     */
    private boolean mayLackWritesOfThirdVoter() {
        return protectsWrites
                && voter.termRecord().configuration() != null
                && node.otherVoters().size() == 1;
    }

    /** Returns the observers and the node that was removed last: those that may know a list with a third voter. */
    private List<NodeId> listPossibleThirdVoters() {
        List<NodeId> removed = voter.termRecord().configuration().history().removed();
        return Stream.concat(
                        node.roster().ids().stream()
                                .filter(each -> !node.roster().votes(each)),
                        removed.stream().skip(Math.max(0, removed.size() - 1)))
                .toList();
    }

    void replacePeerDisk(NodeId peer, long identity) {
        peers.replaceDisk(peer, identity);
        listener.onDiskReplaced(peer);
    }

    /**
     * Handles a replacement request from a peer that has lost its disk too. This node's own disk is new, so it has not
     * relied on any vote of the peer's old disk, and can accept the new one at once.
     */
    void handleLostDisk(NodeId from, boolean isNewDisk, long identity) {
        if (isNewDisk) {
            replacePeerDisk(from, identity);
        }
        accepted.remove(from);
        if (alsoLost.add(from) && replacing) {
            // The other node must know this disk before either of them can be admitted.
            outbox.send(from, new ReplaceRequest());
        }
        completeReplacementIfAccepted();
    }

    // ------------------------------------------------------------------ state

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        state.nodes("knownTo", knowThisDisk);
        state.nodes("newToo", alsoNew);
        state.byNode("formedWith", "with", "identity", founders);
        state.nodes("strangerTo", knowAnotherDisk);
        replacing = state.flag("replacing", replacing);
        forced = state.flag("forced", forced);
        longestLeaseNanos = state.number("longestLeaseNanos", longestLeaseNanos);
        state.byNode("accepted", "accepted", "term", accepted);
        if (state.optional("lostToo", !alsoLost.isEmpty())) {
            state.nodes("lostToo", alsoLost);
        } else {
            alsoLost.clear();
        }
        whyHeld = state.optional("held", isHeld()) ? state.text("held", whyHeld) : "";
        mayFound = !state.optional("mayFound", !mayFound) || state.flag("mayFound", mayFound);
        protectsWrites = state.optional("protectsWrites", protectsWrites) && state.flag("protectsWrites", true);
        diskProblem =
                state.optional("diskProblem", !diskProblem.isEmpty()) ? state.text("diskProblem", diskProblem) : "";
    }
}

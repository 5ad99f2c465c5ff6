package dev.regente.election.nomination;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Cannot;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.Lap;
import dev.regente.election.protocol.ElectionMessage.LapEntry;
import dev.regente.election.protocol.ElectionMessage.LapId;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.FailedNominees;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.PreVoteRound;
import java.util.List;
import java.util.TreeSet;

/**
 * The Ring algorithm as a {@link Nominator}, which only chooses the candidate (the <i>nominee</i>). The nominee still
 * needs the votes of a majority. A {@linkplain dev.regente.election.nomination lap} collects the state of each node; the
 * highest-ranked node that can win is then nominated. Based on the algorithms of G. Le Lann (1977), E. Chang and R.
 * Roberts (1979) and the textbooks.
 *
 * <p>The textbook algorithm can fail in many ways, so this class differs from it as follows (see {@code
 * docs/internals/protocol/ring.md}):
 *
 * <ul>
 * <li>Each hop is acknowledged, and dead successors are skipped.
 * <li>A lap has a number, a hop limit and a deadline. After the deadline, the node that started the lap starts a new
 * lap.
 * <li>A node handles each lap once.
 * <li>A node is nominated only if a majority has just answered it.
 * <li>Voters that the lap did not reach are asked directly.
 * <li>A nominee that does not become the leader is skipped for a while.
 * <li>If a lap is slow, a node may campaign without waiting for it ({@link LapTimeout}).
 * </ul>
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 */
public final class RingNominator implements Nominator {
    private static final String LAP = "LAP";
    private static final String COORDINATOR = "COORDINATOR";

    private enum Phase {
        /** No lap of this node is under way. */
        IDLE,
        /** The lap of this node is under way, or has returned without a decision. */
        LAP,
        /** Waiting for a nominee to become active. */
        WAITING,
        /** Campaigning, because this node was nominated. */
        STANDING
    }

    private final Confirmation confirmation;
    private final LocalNode node;
    private final LapForwarder forwarder;
    private final LapResult lapResult;
    private final LapTimeout lateLap;
    private final FailedNominees failedNominees;
    private final SeenLaps seenLaps = new SeenLaps();

    private Phase phase = Phase.IDLE;
    /**
     * The pre-vote that accompanies each lap. It goes directly to all voters, and its round number is also the number
     * of the lap.
     */
    private final PreVoteRound preVote;
    /** The voters that have answered the pre-vote, which proves that their links work in both directions. */
    private final TreeSet<NodeId> answeredBy = new TreeSet<>();
    /** Whether the lap of this node has returned. */
    private boolean lapReturned;

    /**
     * In the phase {@code WAITING}, the nominee that this node waits for. Null if this node instead waits for a
     * candidate for which it has voted.
     */
    private NodeId nominee;

    /** Creates the nominator of one node. */
    public RingNominator(Confirmation confirmation) {
        this.confirmation = confirmation;
        this.node = confirmation.node();
        this.failedNominees = new FailedNominees(node);
        this.forwarder = new LapForwarder(node, this::handleReturnedLap);
        this.lapResult = new LapResult(node, failedNominees);
        this.lateLap = new LapTimeout(confirmation);
        this.preVote = new PreVoteRound(confirmation);
    }

    private long timeoutNanos() {
        return node.settings().timeoutNanos();
    }

    private int countVoters() {
        return node.roster().voters().size();
    }

    /** Returns the deadline of a lap, which allows for a few skipped nodes. */
    private long lapTimeoutNanos() {
        return timeoutNanos() + countVoters() * forwarder.ackTimeoutNanos() / 2;
    }

    // ------------------------------------------------------------------ laps of this node

    @Override
    public void begin() {
        if (phase != Phase.IDLE || confirmation.whyIneligible() != null) {
            return;
        }
        enterPhase(Phase.LAP);
        lapReturned = false;
        lapResult.clear();
        answeredBy.clear();
        node.startTimer(LAP, lapTimeoutNanos());
        lateLap.onLapSent();
        preVote.begin();
        forwarder.forward(
                new Nominate(currentLapId(), 0, 2 * countVoters(), lapTimeoutNanos(), List.of(createOwnEntry())));
    }

    private LapId currentLapId() {
        return new LapId(node.self(), node.boot(), preVote.number());
    }

    private LapEntry createOwnEntry() {
        PreVoteAnswer answer = confirmation.ownPreVoteAnswer();
        return new LapEntry(
                node.self(),
                node.roster().member(node.self()).priority(),
                confirmation.whyIneligible() == null,
                answer.yes(),
                answer.leader(),
                answer.term(),
                answer.barredNanos(),
                answer.promisedTerm(),
                List.copyOf(answeredBy));
    }

    private void handleReturnedLap(Lap lap) {
        if (phase != Phase.LAP || lapReturned || !(lap instanceof Nominate own)) {
            return;
        }
        lapReturned = true;
        for (LapEntry entry : own.entries()) {
            lapResult.add(entry);
            preVote.countAnswer(
                    entry.node(), entry.yes() && node.roster().votes(entry.node()), entry.leader(), entry.term());
        }
        // Wait briefly for pending answers, because a voter that said no may still change its answer to yes.
        node.startTimer(LAP, timeoutNanos() / 2);
        nominateOrGiveUp(false);
    }

    /**
     * Nominates the best node that can win, if a majority has agreed to an election (rule R9). If there is no such node
     * yet, gives up when {@code last} is set, and otherwise keeps waiting for answers.
     */
    private void nominateOrGiveUp(boolean last) {
        if (lateLap.hasVotedSinceLapSent()) {
            waitForCandidate();
            return;
        }
        lapResult.add(createOwnEntry());
        LapEntry best = preVote.hasMajority() ? lapResult.findBest() : null;
        if (best != null && !last && lapResult.hasBetterCandidate(best, preVote::hasYesFrom)) {
            // A higher-ranked node still followed the leader when the lap passed, or was briefly silent. It has
            // answered since, and will start its own campaign.
            return;
        }
        if (best != null) {
            nominate(best.node());
        } else if (last) {
            enterPhase(Phase.IDLE);
            preVote.giveUp();
        }
    }

    /**
     * Handles a lap that has still not returned after one more timeout: tries to decide from the direct answers to the
     * pre-vote alone.
     */
    private void handleLateLap() {
        if (lateLap.hasVotedSinceLapSent()) {
            waitForCandidate();
        } else if (lateLap.isOwnTurn(answeredBy) && canWinByDirectAnswers()) {
            lateLap.takeTurn();
            nominateSelf();
        } else if (lateLap.isLastTurn()) {
            nominateOrGiveUp(true);
        } else {
            lateLap.scheduleNextTurn();
        }
    }

    private boolean canWinByDirectAnswers() {
        return preVote.hasMajority() && lapResult.canWin(createOwnEntry());
    }

    private void nominateSelf() {
        lapResult.add(createOwnEntry());
        nominate(node.self());
    }

    private void nominate(NodeId best) {
        long highest = lapResult.findHighestPromisedTerm();
        confirmation.observeTerm(highest);
        long within =
                clampWait(lapResult.findLongestLeaseWait() + node.deadlines().nomineeTimeoutNanos());
        boolean own = best.equals(node.self());
        if (own) {
            enterPhase(Phase.STANDING);
        } else {
            waitForNominee(best, within);
        }
        forwarder.forward(
                new Nominated(currentLapId(), 0, 2 * countVoters(), lapTimeoutNanos(), best, highest, within));
        if (own) {
            confirmation.campaign();
        }
    }

    private long clampWait(long nanos) {
        return Math.max(1, Math.min(nanos, 4 * timeoutNanos() + node.settings().barrierNanos()));
    }

    private void waitForNominee(NodeId other, long withinNanos) {
        enterPhase(Phase.WAITING);
        nominee = other;
        node.startTimer(COORDINATOR, withinNanos);
    }

    /** Gives the candidate for which this node has voted time to win. */
    private void waitForCandidate() {
        waitForNominee(null, node.deadlines().nomineeTimeoutNanos());
    }

    private void restartNomination() {
        enterPhase(Phase.IDLE);
        String why = confirmation.whyIneligible();
        if (why == null) {
            begin();
        } else {
            confirmation.backOff(why);
        }
    }

    private void enterPhase(Phase next) {
        phase = next;
        preVote.end();
        nominee = null;
        node.stopTimer(LAP);
        lateLap.stop();
        node.stopTimer(COORDINATOR);
    }

    @Override
    public void stop() {
        enterPhase(Phase.IDLE);
        answeredBy.clear();
        if (!confirmation.maySeekLeader()) {
            failedNominees.clear();
            lateLap.reset();
        }
    }

    @Override
    public void onCampaignFailed() {
        enterPhase(Phase.IDLE);
    }

    // ------------------------------------------------------------------ answers

    @Override
    public boolean onMessage(NodeId from, int boot, Body body) {
        if (body instanceof Lap lap) {
            node.send(from, new HopAck(boot, lap.hop()));
            handleLap(lap);
        } else if (body instanceof HopAck ack) {
            if (ack.toBoot() == node.boot()) {
                node.deadlines().recordHopAck(from, ack.hop());
                forwarder.onHopAck(ack.hop());
            }
        } else if (body instanceof PreVoteAnswer answer) {
            if (phase == Phase.LAP && preVote.countAnswer(from, answer)) {
                handleDirectAnswer(from);
            }
        } else if (body instanceof Cannot cannot) {
            boolean mine = cannot.toBoot() == node.boot() && cannot.round() == preVote.number();
            if (mine && phase == Phase.WAITING && from.equals(nominee)) {
                failedNominees.recordFailure(from);
                restartNomination();
            }
        } else {
            return false;
        }
        return true;
    }

    @Override
    public void onPreVote(NodeId from) {
        lateLap.onPreVote(from);
    }

    @Override
    public void onVoteRequest(NodeId from) {
        lateLap.onVoteRequest(from);
    }

    /** Counts a direct answer, because the lap may not reach all voters. */
    private void handleDirectAnswer(NodeId voter) {
        answeredBy.add(voter);
        if (lapReturned) {
            nominateOrGiveUp(false);
            return;
        }
        if (canWinByDirectAnswers() && lapResult.isHighestRankedConnectedNode()) {
            // The lap cannot change the result any more.
            nominateSelf();
        }
    }

    // ------------------------------------------------------------------ laps of other nodes

    private void handleLap(Lap lap) {
        NodeId initiator = lap.id().initiator();
        if (initiator.equals(node.self())) {
            if (lap.id().equals(currentLapId())) {
                handleReturnedLap(lap);
            } else {
                explainIgnored(lap, "not-its-newest");
            }
        } else if (node.roster().votes(initiator) && seenLaps.recordIfNew(lap)) {
            if (lap instanceof Nominate nominate) {
                handleNominate(nominate);
            } else if (lap instanceof Nominated nominated && node.roster().votes(nominated.nominee())) {
                handleNominated(nominated);
            }
        }
    }

    private void explainIgnored(Lap lap, String reason) {
        node.explain("ignored-lap", "of", lap.id().initiator(), "seq", lap.id().seq(), "reason", reason);
    }

    private void handleNominate(Nominate lap) {
        if (phase == Phase.LAP
                && !lapReturned
                && node.roster().outranks(node.self(), lap.id().initiator())) {
            // As in Chang and Roberts, drop the lap of a lower node while this node's own lap is under way.
            explainIgnored(lap, "own-lap-is-out");
            return;
        }
        forwarder.forward(lap.with(createOwnEntry()));
    }

    private void handleNominated(Nominated lap) {
        if (lap.nominee().equals(node.self())) {
            handleOwnNomination(lap);
            return;
        }
        forwarder.forward(lap);
        boolean canFollow = phase == Phase.STANDING
                ? node.roster().outranks(lap.nominee(), node.self())
                : !confirmation.isCampaigning();
        if (canFollow
                && !lateLap.isNominationOutdated(lap)
                && confirmation.maySeekLeader()
                && confirmation.whyIneligible() == null
                && !failedNominees.isSkipped(lap.nominee())) {
            // If there are two nominees, the lower-ranked one withdraws, unless it has won already.
            confirmation.withdraw();
            waitForNominee(lap.nominee(), clampWait(lap.withinNanos()));
        }
    }

    /** Handles the nomination of this node: campaigns, or declines. */
    private void handleOwnNomination(Nominated lap) {
        LapId id = lap.id();
        boolean isCampaigning = confirmation.isCampaigning();
        String why = confirmation.whyNominationDeclined();
        if (why != null) {
            node.explain("cannot-stand", "from", id.initiator(), "reason", why);
            node.send(id.initiator(), new Cannot(id.boot(), id.seq(), why));
            return;
        }
        confirmation.observeTerm(lap.aboveTerm());
        forwarder.forward(lap);
        if (!isCampaigning && answeredBy.size() + 1 < node.quorum()) {
            // This node must first prove that it can reach a majority, by its own lap or by pre-vote answers.
            if (phase != Phase.LAP) {
                enterPhase(Phase.IDLE);
                begin();
            }
        } else if (!isCampaigning) {
            enterPhase(Phase.STANDING);
            confirmation.campaign();
        }
    }

    // ------------------------------------------------------------------ other events

    @Override
    public boolean onTimer(String timer) {
        switch (timer) {
            case LAP -> {
                if (!lapReturned) {
                    node.explain("lap-lost", "seq", preVote.number());
                }
                nominateOrGiveUp(true);
            }
            case LapTimeout.TIMER -> handleLateLap();
            case COORDINATOR -> {
                if (nominee != null) {
                    failedNominees.recordFailure(nominee);
                }
                restartNomination();
            }
            default -> {
                return forwarder.handleTimer(timer);
            }
        }
        return true;
    }

    @Override
    public void onLinkDown(NodeId peer) {
        answeredBy.remove(peer);
        forwarder.onLinkDown(peer);
        if (phase == Phase.WAITING && peer.equals(nominee)) {
            restartNomination();
        }
    }

    @Override
    public void onDiskReplaced(NodeId peer) {
        seenLaps.forget(peer);
    }

    // ------------------------------------------------------------------ state

    @Override
    public Explanation explain() {
        return Explanation.of("ring", "phase", phase, "lap", preVote.number(), "visited", lapResult.visited())
                .with("yes", preVote.yesCount())
                .with("needed", node.quorum())
                .with("links", answeredBy)
                .with("waitingFor", nominee == null ? "nobody" : nominee);
    }

    @Override
    public boolean waitsForDistantNodes() {
        return true;
    }

    @Override
    public String name() {
        return "ring";
    }

    @Override
    public void saveOrRestoreFields(StateFields state) {
        phase = state.constant("phase", phase);
        preVote.saveOrRestoreFields(state);
        state.nodes("answered", answeredBy);
        lapReturned = state.flag("back", lapReturned);
        nominee = state.node("nominee", nominee);
        lapResult.saveOrRestoreFields(state);
        lateLap.saveOrRestoreFields(state);
        seenLaps.saveOrRestoreFields(state);
        failedNominees.saveOrRestoreFields(state);
        state.part("hops", forwarder::saveOrRestoreFields);
    }
}

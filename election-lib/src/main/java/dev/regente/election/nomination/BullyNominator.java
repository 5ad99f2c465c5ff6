package dev.regente.election.nomination;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.Alive;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Cannot;
import dev.regente.election.protocol.ElectionMessage.Election;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.FailedNominees;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.PreVoteRound;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Chooses the next candidate for leadership with the Bully algorithm (H. Garcia-Molina, "Elections in a Distributed
 * Computing System", IEEE Trans. Computers, 1982). The live node with the highest rank campaigns, and tells the lower
 * nodes to wait.
 *
 * <p>Two things differ from the textbook, because a node that cannot win must not delay the others:
 *
 * <ul>
 * <li>A pre-vote comes first: a node asks others to wait only if a majority would vote for it.
 * <li>A higher node answers {@link Alive} ({@code OK} in traces) only if its own pre-vote has reached a majority, and
 * otherwise {@link Cannot}. If it answers Alive but does not become the leader in time, the lower node stops asking it
 * for a period that doubles with each such failure.
 * </ul>
 */
public final class BullyNominator implements Nominator {
    private static final String PRECHECK = "PRECHECK";
    private static final String ANSWER = "ANSWER";
    private static final String COORDINATOR = "COORDINATOR";

    private enum Phase {
        /** No election is in progress on this node. */
        IDLE,
        /** Waiting for the pre-vote of a majority. */
        CHECKING,
        /** Waiting for the answers of the higher nodes. */
        ASKING,
        /** Waiting for a higher node to become the leader. */
        WAITING,
        /** Campaigning, because no higher node will campaign. */
        STANDING
    }

    /** Identifies the request of a lower node, by that node's boot number and its round of the election. */
    private record Asker(int boot, long round) {}

    private final Confirmation confirmation;
    private final LocalNode node;

    private Phase phase = Phase.IDLE;
    private final PreVoteRound preVote;
    /** The higher nodes that have not answered yet. */
    private final TreeSet<NodeId> unanswered = new TreeSet<>();
    /** The higher node whose campaign this node is waiting for, or null. */
    private NodeId awaited;
    /** Lower nodes that wait for an answer. */
    private final TreeMap<NodeId, Asker> waitingNodes = new TreeMap<>();

    private final FailedNominees failedNominees;

    /** Creates the nominator of one node. */
    public BullyNominator(Confirmation confirmation) {
        this.confirmation = confirmation;
        this.node = confirmation.node();
        this.preVote = new PreVoteRound(confirmation);
        this.failedNominees = new FailedNominees(node);
    }

    // ------------------------------------------------------------------ the election

    @Override
    public void begin() {
        if (phase == Phase.IDLE && confirmation.whyIneligible() == null) {
            phase = Phase.CHECKING;
            node.startTimer(PRECHECK, node.deadlines().answerTimeoutNanos());
            preVote.begin();
            askHigherNodes();
        }
    }

    /** Asks the higher nodes whether they campaign, once a majority has agreed to the pre-vote. */
    private void askHigherNodes() {
        if (!preVote.hasMajority()) {
            return;
        }
        TreeSet<NodeId> higher = new TreeSet<>();
        for (Roster.Member member : node.roster().members()) {
            if (member.role() == Roster.Role.VOTER
                    && node.roster().outranks(member.id(), node.self())
                    && confirmation.isWorthAsking(member.id())
                    && !failedNominees.isSkipped(member.id())) {
                higher.add(member.id());
            }
        }
        enterPhase(Phase.ASKING);
        sendAliveToWaitingNodes();
        if (higher.isEmpty()) {
            startCampaign();
            return;
        }
        unanswered.addAll(higher);
        node.startTimer(ANSWER, node.deadlines().higherNodeTimeoutNanos());
        higher.forEach(each -> node.send(each, new Election(preVote.number())));
    }

    private void startCampaign() {
        enterPhase(Phase.STANDING);
        sendAliveToWaitingNodes();
        confirmation.campaign();
    }

    private void campaignIfAllAnswered() {
        if (unanswered.isEmpty()) {
            startCampaign();
        }
    }

    private void restartElection() {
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
        unanswered.clear();
        awaited = null;
        node.stopTimer(PRECHECK);
        node.stopTimer(ANSWER);
        node.stopTimer(COORDINATOR);
    }

    @Override
    public void stop() {
        enterPhase(Phase.IDLE);
        sendCannotToWaitingNodes("leader-active");
        failedNominees.clear();
    }

    @Override
    public void onCampaignFailed() {
        enterPhase(Phase.IDLE);
        sendCannotToWaitingNodes("campaign-failed");
    }

    // ------------------------------------------------------------------ events

    @Override
    public boolean onMessage(NodeId from, int boot, Body body) {
        if (body instanceof PreVoteAnswer answer) {
            if (phase == Phase.CHECKING && preVote.countAnswer(from, answer)) {
                askHigherNodes();
            }
        } else if (body instanceof Election election) {
            handleElection(from, boot, election.round());
        } else if (body instanceof Alive alive) {
            if (phase == Phase.ASKING && isCurrentRound(alive.toBoot(), alive.round())) {
                waitForHigherNode(from, alive.withinNanos());
            } else if (phase == Phase.STANDING && isCurrentRound(alive.toBoot(), alive.round())) {
                handleLateAlive(from);
            }
        } else if (body instanceof Cannot cannot) {
            if (isCurrentRound(cannot.toBoot(), cannot.round())) {
                handleCannot(from);
            }
        } else {
            return false;
        }
        return true;
    }

    private boolean isCurrentRound(int toBoot, long round) {
        return round == preVote.number() && toBoot == node.boot();
    }

    private void waitForHigherNode(NodeId higher, long withinNanos) {
        enterPhase(Phase.WAITING);
        awaited = higher;
        long longest = node.settings().timeoutNanos() * 4 + node.settings().barrierNanos();
        // The higher node may need this node's vote. A node without a data directory may not vote for a while after its
        // start, so give the higher node at least that long.
        long ownWait = confirmation.waitAfterStartNanos();
        long shortest = ownWait == 0 ? 1 : ownWait + node.deadlines().nomineeTimeoutNanos();
        node.startTimer(COORDINATOR, Math.max(shortest, Math.min(withinNanos, longest)));
    }

    /** One late answer may be chance. But if the answers are always late, the two nodes keep splitting the vote. */
    private void handleLateAlive(NodeId higher) {
        if (failedNominees.isRepeatedlyLate(higher)) {
            confirmation.onRepeatedLateAnswer(preVote.number());
        }
    }

    private void handleCannot(NodeId higher) {
        if (phase == Phase.ASKING && unanswered.remove(higher)) {
            campaignIfAllAnswered();
        } else if (phase == Phase.WAITING && higher.equals(awaited)) {
            failedNominees.recordFailure(higher);
            restartElection();
        }
    }

    private void handleElection(NodeId from, int boot, long round) {
        String why = confirmation.whyNominationDeclined();
        if (why != null) {
            node.explain("cannot-stand", "from", from, "reason", why);
            node.send(from, new Cannot(boot, round, why));
            return;
        }
        waitingNodes.put(from, new Asker(boot, round));
        if (confirmation.isCampaigning()) {
            sendAliveToWaitingNodes();
        } else if (phase == Phase.IDLE) {
            begin();
        } else if (phase != Phase.CHECKING) {
            sendAliveToWaitingNodes();
        }
    }

    private void sendAliveToWaitingNodes() {
        long withinNanos =
                confirmation.ownPreVoteAnswer().barredNanos() + node.deadlines().nomineeTimeoutNanos();
        waitingNodes.forEach((each, asker) -> node.send(each, new Alive(asker.boot(), asker.round(), withinNanos)));
        waitingNodes.clear();
    }

    private void sendCannotToWaitingNodes(String reason) {
        waitingNodes.forEach((each, asker) -> node.send(each, new Cannot(asker.boot(), asker.round(), reason)));
        waitingNodes.clear();
    }

    @Override
    public boolean onTimer(String timer) {
        switch (timer) {
            case PRECHECK -> {
                enterPhase(Phase.IDLE);
                sendCannotToWaitingNodes("no-quorum");
                preVote.giveUp();
            }
            case ANSWER -> {
                unanswered.forEach(failedNominees::recordFailure);
                startCampaign();
            }
            case COORDINATOR -> {
                failedNominees.recordFailure(awaited);
                restartElection();
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    @Override
    public void onLinkDown(NodeId peer) {
        if (phase == Phase.ASKING && unanswered.remove(peer)) {
            campaignIfAllAnswered();
        } else if (phase == Phase.WAITING && peer.equals(awaited)) {
            restartElection();
        }
    }

    // ------------------------------------------------------------------ state

    @Override
    public Explanation explain() {
        return Explanation.of("bully", "phase", phase, "yes", preVote.yesCount(), "needed", node.quorum())
                .with("waitingFor", awaited == null ? unanswered : awaited);
    }

    @Override
    public String name() {
        return "bully";
    }

    @Override
    public void saveOrRestoreFields(StateFields state) {
        phase = state.constant("phase", phase);
        preVote.saveOrRestoreFields(state);
        state.nodes("asked", unanswered);
        awaited = state.node("stronger", awaited);
        state.byNode(
                "askers",
                "asker",
                waitingNodes,
                (rec, asker) -> rec.with("boot", asker.boot()).with("round", asker.round()),
                rec -> new Asker(rec.integer("boot"), rec.num("round")));
        failedNominees.saveOrRestoreFields(state);
    }
}

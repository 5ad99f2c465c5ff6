package dev.regente.election.nomination;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.PreVoteRound;

/**
 * Chooses the next candidate for leader by random timeouts, as in Raft. It serves as a baseline against which Bully and
 * Ring are compared. Each node waits for a random number of short time slots, asks the voters whether they would vote
 * for it, and campaigns. Two nodes that draw the same number may split the votes; both then try again after a random
 * wait.
 */
public final class RandomNominator implements Nominator {
    private static final String PRECHECK = "PRECHECK";
    private static final String SLOT = "SLOT";
    private static final int SLOTS = 16;

    private enum Phase {
        IDLE,
        WAITING,
        CHECKING,
        STANDING
    }

    private final Confirmation confirmation;
    private final LocalNode node;

    private Phase phase = Phase.IDLE;
    private final PreVoteRound preVote;

    /** Creates the nominator of one node. */
    public RandomNominator(Confirmation confirmation) {
        this.confirmation = confirmation;
        this.node = confirmation.node();
        this.preVote = new PreVoteRound(confirmation);
    }

    @Override
    public void begin() {
        if (phase == Phase.IDLE && confirmation.whyIneligible() == null) {
            enterPhase(Phase.WAITING);
            long slot = node.host().choose("stand-in-slot", SLOTS);
            node.startTimer(SLOT, slot * node.settings().timeoutNanos() / SLOTS);
        }
    }

    private void campaignIfAgreed() {
        if (preVote.hasMajority()) {
            enterPhase(Phase.STANDING);
            confirmation.campaign();
        }
    }

    @Override
    public boolean onMessage(NodeId from, int boot, Body body) {
        if (!(body instanceof PreVoteAnswer answer)) {
            return false;
        }
        if (phase == Phase.CHECKING && preVote.countAnswer(from, answer)) {
            campaignIfAgreed();
        }
        return true;
    }

    @Override
    public boolean onTimer(String timer) {
        if (timer.equals(SLOT)) {
            enterPhase(Phase.CHECKING);
            node.startTimer(PRECHECK, node.deadlines().answerTimeoutNanos());
            preVote.begin();
            campaignIfAgreed();
        } else if (timer.equals(PRECHECK)) {
            enterPhase(Phase.IDLE);
            preVote.giveUp();
        } else {
            return false;
        }
        return true;
    }

    private void enterPhase(Phase next) {
        phase = next;
        preVote.end();
        node.stopTimer(SLOT);
        node.stopTimer(PRECHECK);
    }

    @Override
    public void stop() {
        enterPhase(Phase.IDLE);
    }

    @Override
    public void onCampaignFailed() {
        enterPhase(Phase.IDLE);
    }

    @Override
    public Explanation explain() {
        return Explanation.of("random", "phase", phase, "yes", preVote.yesCount(), "needed", node.quorum());
    }

    @Override
    public String name() {
        return "random";
    }

    @Override
    public void saveOrRestoreFields(StateFields state) {
        phase = state.constant("phase", phase);
        preVote.saveOrRestoreFields(state);
    }
}

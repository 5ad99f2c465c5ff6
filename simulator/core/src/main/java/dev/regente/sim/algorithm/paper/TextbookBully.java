package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.ring.ClassicRing;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;

/**
 * Bully as in textbooks (Tanenbaum and van Steen; Coulouris et al.), after H. Garcia-Molina, 1982. A node asks all
 * higher nodes (ELECTION). If a higher node answers (OK), the asking node waits for the COORDINATOR message; if no node
 * answers within the time T1, the asking node becomes the leader and announces that to all lower nodes (COORDINATOR).
 *
 * <p>Assumes a bound on delays, reliable links and correct crash detection. T1 is the timeout, and must be at least two
 * delays; T2, the wait for the COORDINATOR message, is twice that. A node holds one election at a time. After a node
 * has learned who the coordinator is, late ELECTION messages do not make that node start a second election for the time
 * T1. Without this rule, the message counts would exceed those in the textbooks. Messages, if the highest node has
 * crashed and node i starts: (n-i)^2 + n-2 sent, whatever the delays within the bound.
 *
 * <p>With the setting {@code form: coulouris}, a node that notices the failure of the leader right above it knows that
 * no higher node is running, and announces itself at once: n-2 messages.
 */
public final class TextbookBully extends AlgorithmKernel<TextbookBully.Message> {
    /** The name of the setting that chooses the form of the algorithm. */
    public static final String FORM = "form";

    /** The variant in which a node skips the election if it knows that all higher nodes have crashed. */
    public static final String COULOURIS = "coulouris";

    private static final String TANENBAUM = "tanenbaum";
    private static final String T1 = "T1";
    private static final String T2 = "T2";
    private static final String SETTLED = "SETTLED";

    /** The three messages. */
    public enum Message implements CountedMessage {
        ELECTION,
        OK,
        COORDINATOR;

        @Override
        public String type() {
            return name();
        }

        @Override
        public Purpose purpose() {
            return this == COORDINATOR ? Purpose.ANNOUNCE : Purpose.ELECTION;
        }
    }

    private enum Phase {
        IDLE,
        WAIT_OK,
        WAIT_COORDINATOR
    }

    private final List<NodeId> higher;
    private final List<NodeId> lower;
    private final boolean skipsKnownDead;
    private Phase phase = Phase.IDLE;
    private boolean held; // whether this node has held an election in this round of elections
    private boolean settled; // whether the coordinator of this round is known

    /** Creates the state machine of the node that {@code setting} describes. */
    public TextbookBully(Setting setting) {
        super(setting, "bully");
        higher = setting.higher();
        lower = setting.lower();
        String form = setting.text(FORM, TANENBAUM);
        if (!form.equals(TANENBAUM) && !form.equals(COULOURIS)) {
            throw new ScenarioException("cluster.settings.form must be tanenbaum or coulouris, not \"" + form + "\"");
        }
        skipsKnownDead = form.equals(COULOURIS);
    }

    @Override
    protected void begin() {
        if (setting.restarted()) {
            startElection();
        } else if (setting.starts()) {
            onLeaderFailed(leader());
        }
    }

    /**
     * Reacts to the failure of the leader {@code failed}, which is null if no leader was known. All nodes above a
     * leader must have failed before it won, so the node directly below it may skip the election.
     */
    private void onLeaderFailed(NodeId failed) {
        if (skipsKnownDead && !higher.isEmpty() && higher.get(0).equals(failed)) {
            held = true;
            becomeLeader();
        } else {
            startElection();
        }
    }

    /** Handles a request from the application or the scenario. */
    @Override
    public void asked(Ask ask, Host<Message> current) {
        if (ask instanceof ClassicRing.Start) {
            settled = false;
            onLeaderFailed(leader());
        } else {
            super.asked(ask, current);
        }
    }

    private void startElection() {
        if (phase != Phase.IDLE) {
            return;
        }
        held = true;
        if (higher.isEmpty()) {
            becomeLeader();
            return;
        }
        phase = Phase.WAIT_OK;
        higher.forEach(node -> host.send(node, Message.ELECTION));
        host.startTimer(T1, setting.timeoutNanos(), setting.timeoutNanos());
    }

    private void becomeLeader() {
        lead();
        finishElection();
        lower.forEach(node -> host.send(node, Message.COORDINATOR));
    }

    private void finishElection() {
        phase = Phase.IDLE;
        settled = true;
        host.stopTimer(T1);
        host.stopTimer(T2);
        host.startTimer(SETTLED, setting.timeoutNanos(), setting.timeoutNanos());
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        switch (message) {
            case ELECTION -> {
                if (from.compareTo(self) > 0) {
                    ignored("message", message);
                    return;
                }
                host.send(from, Message.OK);
                if (!held) {
                    startElection();
                }
            }
            case OK -> {
                if (phase == Phase.WAIT_OK) {
                    host.stopTimer(T1);
                    if (settled) {
                        phase = Phase.IDLE;
                    } else {
                        phase = Phase.WAIT_COORDINATOR;
                        host.startTimer(T2, 2 * setting.timeoutNanos(), 2 * setting.timeoutNanos());
                    }
                }
            }
            case COORDINATOR -> {
                if (from.compareTo(self) < 0) {
                    startElection();
                } else {
                    finishElection();
                    follow(from);
                }
            }
        }
    }

    /**
     * Called when an oracle (a simulated failure detector) suspects the peer. Without an oracle, it is never called.
     */
    @Override
    public void linkDown(NodeId peer, Host<Message> current) {
        if (peer.equals(leader())) {
            follow(null);
            onLeaderFailed(peer);
        }
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        switch (timer) {
            case T1 -> becomeLeader();
            case T2 -> {
                phase = Phase.IDLE;
                startElection();
            }
            case SETTLED -> {
                settled = false;
                held = phase != Phase.IDLE;
            }
            default -> ignored("timer", timer);
        }
    }

    /** Saves the fields to {@code state} or restores them from it, depending on the mode of {@code state}. */
    @Override
    protected void fields(StateFields state) {
        phase = state.constant("phase", phase);
        held = state.flag("held", held);
        settled = state.flag("settled", settled);
    }
}

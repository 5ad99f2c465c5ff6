package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.nomination.ClassicRing;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;

/**
 * Bully as in textbooks (Tanenbaum and van Steen; Coulouris et al.), after H. Garcia-Molina, 1982. A node asks all
 * higher nodes (ELECTION). If a higher node answers (OK), the asking node waits up to the time T2 for the COORDINATOR
 * message. If no node answers within the time T1, the asking node becomes the leader and announces that to all lower
 * nodes (COORDINATOR).
 *
 * <p>The algorithm assumes a bound on message delays, reliable links and correct crash detection. T1 is the timeout,
 * and must be at least twice the longest delay; T2 is twice T1.
 *
 * <p>A node holds one election at a time. After it has learned who the coordinator is, it lets the time T1 pass before
 * a late ELECTION message can make it start a second election. Without this rule, the message counts would exceed those
 * in the textbooks. If the highest of n nodes has crashed and node i starts, the nodes send (n-i)^2 + n-2 messages, for
 * any delays within the bound.
 *
 * <p>With the setting {@code form: coulouris}, a node that notices the failure of the leader right above it knows that
 * no higher node is running, and announces itself at once. That takes only n-2 messages.
 */
public final class TextbookBully extends AlgorithmKernel<TextbookBully.Message> {
    /**
     * The name of the entry in {@code cluster.settings} that chooses the variant: {@code tanenbaum} (the default) or
     * {@code coulouris}.
     */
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
    private boolean held; // whether this node has started its own election since the previous one was settled
    private boolean settled; // whether this node has learned the coordinator within the last T1

    /** Creates the state machine of the node that {@code setting} describes. */
    public TextbookBully(Setting setting) {
        super(setting, "bully");
        higher = setting.higher();
        lower = setting.lower();
        String form = setting.text(FORM, TANENBAUM);
        if (!form.equalsIgnoreCase(TANENBAUM) && !form.equalsIgnoreCase(COULOURIS)) {
            throw new ScenarioException("cluster.settings.form must be tanenbaum or coulouris, not \"" + form + "\"");
        }
        skipsKnownDead = form.equalsIgnoreCase(COULOURIS);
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
     * Starts an election because the leader {@code failed} has crashed; {@code failed} is null if no leader was known.
     * In the variant of Coulouris, the node directly below that leader takes over without an election, because all
     * higher nodes must already have failed when that leader won.
     */
    private void onLeaderFailed(NodeId failed) {
        if (skipsKnownDead && !higher.isEmpty() && higher.get(0).equals(failed)) {
            held = true;
            becomeLeader();
        } else {
            startElection();
        }
    }

    /** Starts an election if the scenario requests one. Other requests are ignored. */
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

    /** Called when an oracle suspects the peer. Without an oracle, it is never called. */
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

    @Override
    protected void fields(StateFields state) {
        phase = state.constant("phase", phase);
        held = state.flag("held", held);
        settled = state.flag("settled", settled);
    }
}

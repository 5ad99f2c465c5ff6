package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.List;

/**
 * The modified Bully of M. S. Kordafshari et al., 2005, reconstructed from the descriptions of this and similar
 * algorithms. The node that starts the election (the starter) asks all higher nodes (ELECTION), collects their answers
 * (OK) for the time T1, and grants leadership to the highest of them (GRANT). That node announces itself to all lower
 * nodes (COORDINATOR). The other nodes that answered do nothing. T1 is the timeout; a starter that receives no
 * COORDINATOR within T2, which is twice T1, starts again.
 *
 * <p>Like Bully, the algorithm assumes reliable links and bounded delays, and asks no majority, so it fails under the
 * same faults as Bully. It also assumes a single starter. If node i of n nodes starts, the election takes 2(n-i) + n-2
 * messages when the highest node has crashed, and 2(n-i) + n when no node is down.
 */
public final class BullyGrant extends AlgorithmKernel<BullyGrant.Message> {
    private static final String T1 = "T1";
    private static final String T2 = "T2";

    /** The four messages. */
    public enum Message implements CountedMessage {
        ELECTION,
        OK,
        GRANT,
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

    private final List<NodeId> higher;
    private final List<NodeId> lower;
    private boolean asking;
    private NodeId best; // the highest node that answered OK

    /** Creates the state machine of the node that {@code setting} describes. */
    public BullyGrant(Setting setting) {
        super(setting, "bully-grant");
        higher = setting.higher();
        lower = setting.lower();
    }

    @Override
    protected void begin() {
        if (setting.starts() || setting.restarted()) {
            startElection();
        }
    }

    private void startElection() {
        best = null;
        if (higher.isEmpty()) {
            becomeLeader();
            return;
        }
        asking = true;
        higher.forEach(node -> host.send(node, Message.ELECTION));
        host.startTimer(T1, setting.timeoutNanos(), setting.timeoutNanos());
    }

    private void becomeLeader() {
        endElection();
        lead();
        lower.forEach(node -> host.send(node, Message.COORDINATOR));
    }

    private void endElection() {
        asking = false;
        host.stopTimer(T1);
        host.stopTimer(T2);
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        switch (message) {
            case ELECTION -> host.send(from, Message.OK);
            case OK -> {
                if (asking && (best == null || from.compareTo(best) > 0)) {
                    best = from;
                }
            }
            case GRANT -> becomeLeader();
            case COORDINATOR -> {
                endElection();
                follow(from);
            }
        }
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        asking = false;
        if (timer.equals(T2)) {
            startElection();
        } else if (best == null) {
            becomeLeader();
        } else {
            host.send(best, Message.GRANT);
            host.startTimer(T2, 2 * setting.timeoutNanos(), 2 * setting.timeoutNanos());
        }
    }

    @Override
    protected void fields(StateFields state) {
        asking = state.flag("asking", asking);
        best = state.node("best", best);
    }
}

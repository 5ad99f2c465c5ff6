package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.List;

/**
 * The echo algorithm with extinction, for any connected network (G. Tel, <i>Introduction to Distributed Algorithms</i>,
 * 2nd edition, 2000, chapter 7; W. Fokkink, <i>Distributed Algorithms: An Intuitive Approach</i>, 2nd edition, 2018,
 * section 9.3).
 *
 * <p>Each node that starts the election (a starter) floods the network with messages that carry its id. These messages
 * are called a wave. A node joins a wave if the wave's id is the largest that the node has seen, and passes the wave to
 * its other neighbours (EXPLORER). Once all of them have sent it a message of that wave, the node answers the neighbour
 * from which the wave came (ECHO). Nodes ignore the messages of smaller waves, which therefore die out. The starter
 * that has heard its own wave from all neighbours becomes the leader, and announces that over all links.
 *
 * <p>The algorithm assumes bidirectional links and no failures; links need not be FIFO. A node knows only its
 * neighbours. In a network with m links, a single starter causes exactly 2m messages, and several starters cause at
 * most 2m each. The announcement takes another 2m.
 */
public final class EchoExtinction extends AlgorithmKernel<EchoExtinction.Message> {

    /** The kinds of messages. */
    public enum Kind {
        EXPLORER,
        ECHO,
        ELECTED
    }

    /** A message that belongs to the wave started by the node {@code id}. */
    public record Message(Kind kind, int id) implements CountedMessage {
        @Override
        public String type() {
            return kind.name();
        }

        @Override
        public Purpose purpose() {
            return kind == Kind.ELECTED ? Purpose.ANNOUNCE : Purpose.ELECTION;
        }

        @Override
        public int ids() {
            return 1;
        }
    }

    private final List<NodeId> neighbours;
    private int wave; // the id of the wave that this node has joined, which is the largest so far; 0 for none
    private NodeId parent; // the neighbour from which the wave came; null at its starter
    private int missing; // how many neighbours have not sent a message of the wave yet
    private int joined;
    private boolean told;

    /** Creates the state machine of the node that {@code setting} describes. */
    public EchoExtinction(Setting setting) {
        super(setting, "echo-extinction");
        neighbours = setting.neighbours();
    }

    @Override
    protected void begin() {
        if (!setting.starts() || setting.restarted()) {
            return;
        }
        if (neighbours.isEmpty()) {
            lead();
        } else if (wave < self.number()) {
            joinWave(self.number(), null);
        }
    }

    private void joinWave(int id, NodeId from) {
        wave = id;
        parent = from;
        missing = neighbours.size();
        joined++;
        sendToNeighbours(Kind.EXPLORER, id, from);
    }

    /** Sends a message to all neighbours other than {@code except}, which may be null. */
    private void sendToNeighbours(Kind kind, int id, NodeId except) {
        for (NodeId neighbour : neighbours) {
            if (!neighbour.equals(except)) {
                host.send(neighbour, new Message(kind, id));
            }
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message.kind() == Kind.ELECTED) {
            announceWinner(message.id());
            return;
        }
        if (message.id() > wave) {
            joinWave(message.id(), from);
        }
        if (message.id() == wave && --missing == 0) {
            if (parent == null) {
                announceWinner(wave);
            } else {
                host.send(parent, new Message(Kind.ECHO, wave));
            }
        }
    }

    private void announceWinner(int id) {
        if (!told) {
            told = true;
            decide(id);
            sendToNeighbours(Kind.ELECTED, id, null);
        }
    }

    /** Returns the number of waves that this node has joined. */
    @Override
    public long phases() {
        return joined;
    }

    @Override
    protected void fields(StateFields state) {
        wave = state.integer("wave", wave);
        parent = state.node("parent", parent);
        missing = state.integer("missing", missing);
        joined = state.integer("joined", joined);
        told = state.flag("told", told);
    }
}

package dev.regente.election.nomination;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.election.protocol.ElectionMessage.RingMessage.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The ring election algorithm whose message carries a list of ids, as A. S. Tanenbaum and M. van Steen describe it in
 * "Distributed Systems". ELECTION goes round the ring and collects the ids of the live nodes. When it returns to the
 * node that started it, that node sends COORDINATOR with the highest id once around the ring. If several nodes start an
 * election, their messages go round independently.
 *
 * <p>A node recognises its own message by its id being the first in the list. If that node has crashed, no node removes
 * the message, and its list keeps growing until a limit on the hops or on the list's length is reached.
 */
public final class ListRing extends ClassicRing {

    /** Creates a node of the ring. */
    public ListRing(ClassicRingSettings settings) {
        this(settings, null);
    }

    /** Creates a node that starts with {@code initial} as the leader; null for none. */
    public ListRing(ClassicRingSettings settings, NodeId initial) {
        this(settings, initial, RingMessage.MOST_IDS);
    }

    /** Creates a node of a simulated ring, which drops a list of more than {@code maxIds} nodes. */
    public ListRing(ClassicRingSettings settings, NodeId initial, int maxIds) {
        super("list-ring", settings, initial, maxIds);
    }

    @Override
    void startElection() {
        sendToSuccessor(createMessage(Kind.ELECTION, null, List.of(self)));
    }

    @Override
    void handleRingMessage(RingMessage message) {
        List<NodeId> ids = message.ids();
        boolean mine = !ids.isEmpty() && ids.get(0).equals(self);
        if (message.kind() == Kind.ELECTION) {
            if (mine) {
                NodeId highest = Collections.max(ids);
                acceptLeader(highest);
                sendToSuccessor(createMessage(Kind.COORDINATOR, highest, ids));
            } else {
                List<NodeId> longer = new ArrayList<>(ids);
                if (mayLead()) {
                    longer.add(self);
                }
                forward(message, longer);
            }
        } else if (message.kind() == Kind.COORDINATOR && message.node() != null && !mine) {
            acceptLeader(message.node());
            forward(message, ids);
        }
    }
}

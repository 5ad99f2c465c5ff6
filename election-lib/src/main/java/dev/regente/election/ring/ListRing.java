package dev.regente.election.ring;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.election.protocol.ElectionMessage.RingMessage.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The ring election algorithm whose message carries a list of ids, as A. S. Tanenbaum and M. van Steen describe it in
 * "Distributed Systems": ELECTION goes round and collects the ids of the live nodes; when it returns to the first node
 * in the list, that node sends COORDINATOR with the highest id once around the ring. Several starters cause several
 * independent rounds.
 *
 * <p>A node recognises its own message because it is the first in the list. If the starter has crashed, the list goes
 * round for ever and grows.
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
    void handle(RingMessage message) {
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

package dev.regente.election.nomination;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.election.protocol.ElectionMessage.RingMessage.Kind;
import java.util.List;

/**
 * The ring election of Chang and Roberts. A node forwards ids that are higher than its own, and drops lower ids. A node
 * whose own id returns has won, and sends ELECTED around the ring. See E. Chang and R. Roberts, "An improved algorithm
 * for decentralized extrema-finding in circular configurations of processes", Communications of the ACM 22(5), 1979.
 *
 * <p>Textbooks have two variants, which differ in the winner and in the number of messages.
 */
public final class ChangRoberts extends ClassicRing {

    /** What a node that has not started an election itself does when it receives a lower id. */
    public enum Variant {
        /** The node sends its own id instead, so the highest id in the ring wins (textbook of Coulouris et al.). */
        ALL_COMPETE,
        /** The node forwards the id, so the highest of the nodes that started an election wins (textbook of Tel). */
        STARTERS_COMPETE
    }

    private final Variant variant;
    /**
     * Whether this node takes part in the running election: it has sent its own id or, in {@code ALL_COMPETE},
     * forwarded another id.
     */
    private boolean participant;

    /** Creates a node of the ring. */
    public ChangRoberts(ClassicRingSettings settings, Variant variant) {
        this(settings, variant, null);
    }

    /** Creates a node that starts with {@code initial} as the leader; null for none. */
    public ChangRoberts(ClassicRingSettings settings, Variant variant, NodeId initial) {
        super("chang-roberts", settings, initial, RingMessage.MOST_IDS);
        this.variant = variant;
    }

    @Override
    void startElection() {
        participant = true;
        sendToSuccessor(createMessage(Kind.ELECTION, self, List.of()));
    }

    @Override
    void handleRingMessage(RingMessage message) {
        NodeId id = message.node();
        if (id == null) {
            return;
        }
        if (message.kind() == Kind.ELECTED) {
            participant = false;
            acceptLeader(id);
            if (!id.equals(self)) {
                forward(message, List.of());
            }
        } else if (message.kind() == Kind.ELECTION) {
            handleElection(message, id);
        }
    }

    private void handleElection(RingMessage message, NodeId id) {
        if (id.equals(self)) {
            participant = false;
            acceptLeader(self);
            sendToSuccessor(createMessage(Kind.ELECTED, self, List.of()));
        } else if (id.compareTo(self) > 0 || !mayLead()) {
            // In STARTERS_COMPETE only a node that starts an election is a participant; forwarding is not enough.
            participant |= variant == Variant.ALL_COMPETE;
            forward(message, List.of());
        } else if (variant == Variant.STARTERS_COMPETE && !participant) {
            forward(message, List.of());
        } else if (!participant) {
            startElection();
        }
        // Otherwise the message is dropped, because this node has already sent a higher id.
    }

    @Override
    void saveOrRestoreOwnFields(StateFields state) {
        participant = state.flag("participant", participant);
    }
}

package dev.regente.election.ring;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.election.protocol.ElectionMessage.RingMessage.Kind;
import java.util.List;

/**
 * The ring of E. Chang and R. Roberts, "An improved algorithm for decentralized extrema-finding in circular
 * configurations of processes", Communications of the ACM 22(5), 1979: a node forwards higher ids and drops lower ones;
 * a node whose own id returns has won, and sends ELECTED around the ring.
 *
 * <p>Textbooks have two variants, which differ in the winner and in the number of messages.
 */
public final class ChangRoberts extends ClassicRing {

    /** How a node behaves that has not started an election itself. */
    public enum Variant {
        /** The node replaces a lower id by its own (Coulouris et al.): the highest of all wins. */
        ALL_COMPETE,
        /** The node forwards all messages (Tel): the highest of the starters wins. */
        STARTERS_COMPETE
    }

    private final Variant variant;
    /** Whether this node has sent its own id in an election, or forwarded another one. */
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
    void handle(RingMessage message) {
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

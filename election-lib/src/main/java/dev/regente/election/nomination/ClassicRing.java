package dev.regente.election.nomination;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ClassicKernel;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.election.protocol.ElectionNotice.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The base class of the textbook ring algorithms (safety level {@code classic}). It forwards messages round the ring,
 * skipping nodes that do not answer, and optionally detects a failed leader by heartbeats.
 */
public abstract class ClassicRing extends ClassicKernel {
    private static final String HOP = "HOP-";

    /**
     * How often a node without live peers may forward a message to itself. This is limited because each hop is a nested
     * call.
     */
    private static final int MAX_LAPS_ALONE = 64;

    /**
     * How many messages of one kind and one election may wait for their acknowledgements. A successor that is skipped
     * may have received the message and forwarded it, so each lost acknowledgement doubles it.
     */
    private static final int MAX_COPIES = 3;

    /** Asks a node to hold an election now. */
    public record Start() implements Ask {}

    /** A message that was sent and not acknowledged yet, with the number of successors that have been tried. */
    private record PendingMessage(RingMessage message, int tried) {
        Value toValue() {
            return Value.rec("ring-message")
                    .with("kind", message.kind().name())
                    .with("hop", message.hop())
                    .with("hopsLeft", message.hopsLeft())
                    .with("node", message.node())
                    .with("ids", Value.nodes(message.ids()))
                    .with("tried", tried);
        }

        static PendingMessage from(Value.Rec rec) {
            RingMessage.Kind kind = RingMessage.Kind.valueOf(rec.text("kind"));
            return new PendingMessage(
                    new RingMessage(kind, rec.num("hop"), rec.integer("hopsLeft"), rec.node("node"), rec.nodes("ids")),
                    rec.integer("tried"));
        }
    }

    private final ClassicRingSettings settings;
    private final NodeId initial;
    private final int maxIds;
    private final List<NodeId> successors = new ArrayList<>();

    private long lastHop;
    private final TreeMap<Long, PendingMessage> pending = new TreeMap<>();
    /**
     * The nodes whose connection has closed, and from which nothing has arrived since. This node does not wait for
     * their acknowledgements.
     */
    private final TreeSet<NodeId> disconnected = new TreeSet<>();

    ClassicRing(String name, ClassicRingSettings settings, NodeId initial, int maxIds) {
        super(name, settings.self());
        this.settings = settings;
        this.initial = initial;
        this.maxIds = maxIds;
        List<NodeId> order = settings.order();
        int place = order.indexOf(self);
        for (int i = 1; i < order.size() && i <= settings.successors() && place >= 0; i++) {
            successors.add(order.get((place + i) % order.size()));
        }
    }

    /** Starts an election. */
    abstract void startElection();

    /** Handles a message of this ring. */
    abstract void handleRingMessage(RingMessage message);

    /** Saves or restores the additional state of an algorithm. */
    void saveOrRestoreOwnFields(StateFields state) {}

    final boolean mayLead() {
        return settings.mayLead();
    }

    // ------------------------------------------------------------------ forwarding

    /** Creates a message that starts at this node. */
    final RingMessage createMessage(RingMessage.Kind kind, NodeId node, List<NodeId> ids) {
        return new RingMessage(kind, 0, settings.hopLimit(), node, ids);
    }

    /** Forwards a message with {@code ids} as its list of nodes, and one hop less. */
    final void forward(RingMessage message, List<NodeId> ids) {
        if (ids.size() > maxIds || message.hopsLeft() == 1) {
            explain(
                    "dropped-after-many-hops",
                    "type",
                    message.type(),
                    "nodes",
                    message.ids().size());
            return;
        }
        if ((message.hopsLeft() == 0 || message.hopsLeft() > MAX_LAPS_ALONE) && isAlone()) {
            // The message would circulate forever, because the node that should remove it from the ring is gone.
            explain("ring-broken", "type", message.type(), "tried", successors);
            if (mayLead()) {
                startElection();
            }
            return;
        }
        int hopsLeft = Math.max(0, message.hopsLeft() - 1);
        sendToSuccessor(new RingMessage(message.kind(), 0, hopsLeft, message.node(), ids));
    }

    /**
     * Returns whether the connections to all other nodes have closed, so that each message returns to this node at
     * once.
     */
    private boolean isAlone() {
        return settings.hopNanos() != 0
                && successors.size() == settings.order().size() - 1
                && disconnected.containsAll(successors);
    }

    /**
     * Sends a message to the next node that acknowledges it. If the ring has no other node, this node handles the
     * message itself.
     */
    final void sendToSuccessor(RingMessage message) {
        if (settings.order().size() == 1) {
            handleRingMessage(message);
        } else if (successors.isEmpty()) {
            explain("not-in-the-ring", "type", message.type());
        } else if (settings.hopNanos() == 0) {
            send(successors.get(0), message);
        } else if (countPendingCopies(message) >= MAX_COPIES) {
            explain("dropped-copy", "type", message.type());
        } else {
            lastHop++;
            RingMessage numbered =
                    new RingMessage(message.kind(), lastHop, message.hopsLeft(), message.node(), message.ids());
            sendToNextSuccessor(lastHop, new PendingMessage(numbered, 0));
        }
    }

    private long countPendingCopies(RingMessage message) {
        return pending.values().stream()
                .map(PendingMessage::message)
                .filter(other -> other.kind() == message.kind()
                        && Objects.equals(other.node(), message.node())
                        && Objects.equals(findStarter(other), findStarter(message)))
                .count();
    }

    private static NodeId findStarter(RingMessage message) {
        return message.ids().isEmpty() ? null : message.ids().get(0);
    }

    private void sendToNextSuccessor(long hop, PendingMessage sent) {
        int tried = sent.tried();
        // Send also to disconnected successors, so that the message count does not depend on what this node knows.
        while (tried < successors.size()) {
            NodeId next = successors.get(tried);
            tried++;
            send(next, sent.message());
            if (!disconnected.contains(next)) {
                pending.put(hop, new PendingMessage(sent.message(), tried));
                host().startTimer(HOP + hop, settings.hopNanos(), settings.hopNanos());
                return;
            }
        }
        pending.remove(hop);
        if (successors.size() == settings.order().size() - 1) {
            // No other node is alive, so the message returns to this node at once.
            handleRingMessage(sent.message());
        } else {
            explain("ring-broken", "type", sent.message().type(), "tried", successors);
        }
    }

    private void skipSilentSuccessor(long hop) {
        PendingMessage sent = pending.remove(hop);
        if (sent != null) {
            host().stopTimer(HOP + hop);
            explain("skips", "node", successors.get(sent.tried() - 1));
            sendToNextSuccessor(hop, sent);
        }
    }

    // ------------------------------------------------------------------ leading and following

    private boolean hasFailureDetector() {
        return settings.heartbeatNanos() > 0;
    }

    /** Accepts a leader, which may be this node. */
    final void acceptLeader(NodeId coordinator) {
        if (coordinator.equals(self)) {
            host().stopTimer(LEADER_SILENT);
            becomeLeader("elected");
            sendHeartbeats();
        } else {
            stopLeading(Reason.SUPERSEDED);
            startLeaderTimeout(settings.timeoutNanos(), settings.timeoutNanos());
            follow(coordinator, "announced");
        }
    }

    private void startLeaderTimeout(long atLeastNanos, long atMostNanos) {
        if (hasFailureDetector()) {
            host().startTimer(LEADER_SILENT, atLeastNanos, atMostNanos);
        }
    }

    private void sendHeartbeats() {
        if (hasFailureDetector()) {
            settings.order().stream().filter(node -> !node.equals(self)).forEach(this::sendHeartbeat);
            settings.observers().stream().filter(node -> !node.equals(self)).forEach(this::sendHeartbeat);
            host().startTimer(HEARTBEAT, settings.heartbeatNanos(), settings.heartbeatNanos());
        }
    }

    private void suspectLeaderAndStartElection(String reason) {
        suspectLeader(reason);
        if (mayLead() && leader() == null) {
            startElectionAndTimeout();
        }
    }

    private void startElectionAndTimeout() {
        // A message may be lost unnoticed, so try again if no leader announces itself.
        startLeaderTimeout(2 * settings.timeoutNanos(), 2 * settings.timeoutNanos());
        startElection();
    }

    // ------------------------------------------------------------------ events

    @Override
    public final void started(Restored restored, long diskIdentity, Host<ElectionMessage> host) {
        setIdentity(diskIdentity);
        if (initial != null) {
            acceptLeader(initial);
        }
        if (settings.starts()) {
            startElectionAndTimeout();
        } else if (initial == null) {
            // Wait before the first election, because no connections are open yet.
            startLeaderTimeout(settings.timeoutNanos() / 2, settings.timeoutNanos());
        }
    }

    @Override
    public final void received(NodeId from, ElectionMessage message, Host<ElectionMessage> host) {
        disconnected.remove(from);
        Body body = message.body();
        if (body instanceof RingMessage ringMessage) {
            if (ringMessage.hop() != 0) {
                send(from, new HopAck(message.boot(), ringMessage.hop()));
            }
            handleRingMessage(ringMessage);
        } else if (body instanceof HopAck ack) {
            if (pending.remove(ack.hop()) != null) {
                host.stopTimer(HOP + ack.hop());
            }
        } else if (body instanceof Heartbeat) {
            // If there are two leaders, follow the one with the higher id, so that the other gives up.
            if (leader() == null || from.compareTo(leader()) >= 0) {
                acceptLeader(from);
            }
        } else {
            explain("ignored-message", "type", body.type(), "from", from);
        }
    }

    @Override
    public final void timerFired(String timer, Host<ElectionMessage> host) {
        switch (timer) {
            case LEADER_SILENT -> suspectLeaderAndStartElection("silent");
            case HEARTBEAT -> sendHeartbeats();
            default -> skipSilentSuccessor(Long.parseLong(timer.substring(HOP.length())));
        }
    }

    @Override
    public final void linkUp(NodeId peer, Host<ElectionMessage> host) {
        disconnected.remove(peer);
        if (isLeader() && hasFailureDetector()) {
            sendHeartbeat(peer);
        }
    }

    @Override
    public final void linkDown(NodeId peer, Host<ElectionMessage> host) {
        disconnected.add(peer);
        for (long hop : List.copyOf(pending.keySet())) {
            PendingMessage sent = pending.get(hop);
            if (sent != null && successors.get(sent.tried() - 1).equals(peer)) {
                skipSilentSuccessor(hop);
            }
        }
        if (peer.equals(leader()) && hasFailureDetector()) {
            suspectLeaderAndStartElection("connection-closed");
        }
    }

    @Override
    public final void asked(Ask ask, Host<ElectionMessage> host) {
        if (ask instanceof Start) {
            startElection();
        } else {
            super.asked(ask, host);
        }
    }

    // ------------------------------------------------------------------ state

    @Override
    protected final void saveOrRestoreFields(StateFields state) {
        lastHop = state.number("lastHop", lastHop);
        state.nodes("gone", disconnected);
        state.values(
                "pending",
                pending,
                PendingMessage::toValue,
                PendingMessage::from,
                each -> each.message().hop());
        saveOrRestoreOwnFields(state);
    }
}

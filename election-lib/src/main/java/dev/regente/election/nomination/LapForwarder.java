package dev.regente.election.nomination;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage.Lap;
import dev.regente.election.protocol.ElectionMessage.LapId;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.LocalNode;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Forwards {@linkplain dev.regente.election.nomination laps} to the next node of the ring that acknowledges them. Skips nodes
 * without a connection, nodes that do not acknowledge in time, and nodes that the lap has passed already.
 */
final class LapForwarder {
    private static final String HOP = "HOP-";

    /** A lap that was sent and not acknowledged yet. */
    private record PendingHop(Lap lap, NodeId to) {
        Value toValue() {
            return Value.rec("pending").with("lap", LapSerializer.toValue(lap)).with("to", to);
        }

        static PendingHop from(Value.Rec rec) {
            return new PendingHop(LapSerializer.readLap(rec.rec("lap")), rec.node("to"));
        }
    }

    private final LocalNode node;
    private final Consumer<Lap> onReturn;

    private long lastHop;
    private final TreeMap<Long, PendingHop> pending = new TreeMap<>();

    /**
     * Creates the forwarder of one node.
     *
     * @param onReturn called with a lap that this node has initiated, when no other node is left to send it to
     */
    LapForwarder(LocalNode node, Consumer<Lap> onReturn) {
        this.node = node;
        this.onReturn = onReturn;
    }

    /** Returns how long to wait for an acknowledgement. */
    long ackTimeoutNanos() {
        return Math.max(1, node.deadlines().answerTimeoutNanos());
    }

    void forward(Lap lap) {
        if (lap.hopsLeft() <= 0 || lap.leftNanos() <= 0) {
            String reason = lap.hopsLeft() <= 0 ? "hop-limit" : "deadline";
            node.explain(
                    "dropped-lap", "of", lap.id().initiator(), "seq", lap.id().seq(), "reason", reason);
            return;
        }
        lastHop++;
        sendToNodeAfter(node.self(), lap.withNextHop(lastHop));
    }

    /**
     * Sends a lap to the next connected node after {@code last} that the lap has not passed. The lap's initiator comes
     * last.
     */
    private void sendToNodeAfter(NodeId last, Lap lap) {
        NodeId initiator = lap.id().initiator();
        List<NodeId> order = node.roster().voters();
        boolean isLast = last.equals(initiator) && !last.equals(node.self());
        if (!order.contains(node.self())) {
            // This node is no longer part of the ring.
            isLast = true;
        }
        int place = order.indexOf(order.contains(last) ? last : node.self());
        for (int i = 1; !isLast && !order.get((place + i) % order.size()).equals(node.self()); i++) {
            NodeId next = order.get((place + i) % order.size());
            isLast = next.equals(initiator);
            if (node.connectedPeers().contains(next) && (isLast || !hasPassed(lap, next))) {
                send(next, lap);
                return;
            }
        }
        if (initiator.equals(node.self())) {
            onReturn.accept(lap);
        } else {
            node.explain("lap-stuck", "of", initiator, "seq", lap.id().seq());
        }
    }

    private static boolean hasPassed(Lap lap, NodeId id) {
        return lap instanceof Nominate nominate
                && nominate.entries().stream().anyMatch(entry -> entry.node().equals(id));
    }

    private void send(NodeId to, Lap lap) {
        pending.put(lap.hop(), new PendingHop(lap, to));
        node.startTimer(HOP + lap.hop(), ackTimeoutNanos());
        node.send(to, lap);
    }

    void onHopAck(long hop) {
        if (pending.remove(hop) != null) {
            node.stopTimer(HOP + hop);
        }
    }

    /** Handles a timer; returns false if it belongs to no hop. */
    boolean handleTimer(String timer) {
        if (!timer.startsWith(HOP)) {
            return false;
        }
        handleUnacknowledgedHop(Long.parseLong(timer.substring(HOP.length())), ackTimeoutNanos());
        return true;
    }

    void onLinkDown(NodeId peer) {
        for (long hop : List.copyOf(pending.keySet())) {
            PendingHop sent = pending.get(hop);
            if (sent != null && sent.to().equals(peer)) {
                node.stopTimer(HOP + hop);
                handleUnacknowledgedHop(hop, 0);
            }
        }
    }

    private void handleUnacknowledgedHop(long hop, long waitedNanos) {
        PendingHop sent = pending.remove(hop);
        if (sent == null) {
            return;
        }
        // The lap is resent with the same hop number, because any acknowledgement shows that it has arrived.
        Lap lap = sent.lap().withTimeReducedBy(waitedNanos);
        NodeId to = sent.to();
        if (waitedNanos > 0 && !to.equals(lap.id().initiator())) {
            // Record a missed hop, so that a late acknowledgement can reveal a slow network. The initiator is excepted:
            // the lap is sent to it again, so a late acknowledgement of the first message could not be told from a
            // prompt acknowledgement of the second.
            node.deadlines().recordMissedHop(to, hop);
        }
        LapId id = lap.id();
        node.explain("skips", "node", to, "of", id.initiator(), "seq", id.seq());
        if (to.equals(id.initiator())
                && waitedNanos > 0
                && lap.leftNanos() > 0
                && node.connectedPeers().contains(to)) {
            // The initiator is the last stop of the lap, so no other node is left to try. Send the lap to the initiator
            // again.
            send(to, lap);
        } else {
            sendToNodeAfter(to, lap);
        }
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        lastHop = state.number("lastHop", lastHop);
        state.values(
                "pending",
                pending,
                PendingHop::toValue,
                PendingHop::from,
                each -> each.lap().hop());
    }
}

package dev.regente.sim.core;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** Tells a kernel which process of a peer it talks to; see {@link Simulation#announceSessions}. */
final class SessionAnnouncer {
    private record Connection(NodeId node, int process, NodeId peer) {}

    private final SimulationEngine engine;
    private final String part;
    private final BiFunction<NodeId, Long, Ask> announcement;
    private final Map<Connection, Long> announced = new HashMap<>(); // only used for lookups

    SessionAnnouncer(SimulationEngine engine, String part, BiFunction<NodeId, Long, Ask> announcement) {
        this.engine = engine;
        this.part = part;
        this.announcement = announcement;
    }

    static long sessionOf(SimNode node, int process) {
        return (long) node.id.number() << Integer.SIZE | process;
    }

    /**
     * Announces the sender's session if another one was announced last. A simulated message can overtake the opening of
     * its connection, or outlive its sender; over TCP it would arrive on a connection of its own.
     */
    void beforeDelivery(QueuedEvent.Message message, NodeId from) {
        SimNode node = message.node;
        Long session = sessionOf(message.link.from, message.senderProcess);
        if (message.part.equals(part)
                && node.runsUnderOwnId()
                && !session.equals(announced.get(new Connection(node.id, node.incarnation, from)))) {
            announce(node, from, session, message.cause);
        }
    }

    void announce(SimNode node, NodeId peer, long session, long cause) {
        SimKernelHost<?> host = node.up ? node.findKernelHost(part) : null;
        if (host != null) {
            announced.put(new Connection(node.id, node.incarnation, peer), session);
            Event<?> event = new Event.Asked<>(announcement.apply(peer, session));
            engine.dispatchToKernel(host, node, Occurrence.Kind.ASKED, event, session, cause);
        }
    }
}

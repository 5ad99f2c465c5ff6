package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The simulated network. It decides what happens to each message, and tracks cut links and open connections. A
 * <i>hint</i> is the delayed notification that tells a node that a connection has opened or closed.
 *
 * <p>Normally a node learns that a peer has stopped when their connection closes. A scenario can use an oracle instead,
 * whose {@link FailureDetector} sends the hints. Until a configured time, the oracle may also suspect running nodes by
 * mistake.
 *
 * <p>An <i>incarnation</i> number counts the starts of a node, and so identifies one of its processes.
 */
final class SimNetwork {
    private static final long MIN_HINT_NANOS = 100_000;
    private static final long MAX_HINT_NANOS = 5_000_000;
    private static final long MAX_LATE_HINT_NANOS = 2_000_000_000L;
    /**
     * A {@code HINT_DOWN} normally carries the incarnation number of the peer whose connection has closed. It carries
     * this value instead if there never was a connection, because the peer was already down when the notified node
     * started.
     */
    private static final int NEVER_CONNECTED = -1;

    private final SimulationEngine simulation;
    private final Choices choices;
    /** The pairs of nodes that have a direct link; null if every node has a link to every other. */
    private final Graph graph;

    private final List<Held> held = new ArrayList<>();
    Interceptor interceptor;
    FailureDetector detector = FailureDetector.CONNECTIONS;

    private Object lastMessage;
    private long lastHash;
    private long lastNumber;

    SimNetwork(SimulationEngine simulation) {
        this.simulation = simulation;
        this.choices = simulation.choices;
        this.graph = simulation.network.topology().among(simulation.conditions.nodes(), 0);
    }

    boolean canDeliver(SimNode from, SimNode to) {
        SimLink link = from.links.find(to);
        return link == null || link.cuts == 0;
    }

    boolean areConnected(SimNode a, SimNode b) {
        return areNeighborsInTopology(a, b) && canDeliver(a, b) && canDeliver(b, a);
    }

    boolean areNeighborsInTopology(SimNode from, SimNode to) {
        return graph == null || graph.areLinked(from.index, to.index);
    }

    private boolean canConnect(SimNode a, SimNode b) {
        return a.up && b.up && (detector.oracle() || areConnected(a, b));
    }

    @SuppressWarnings("ReferenceEquality") // only the same object has a known hash
    void send(SimNode from, SimKernelHost<?> part, NodeId to, Object message) {
        SimNode target = simulation.nodes.find(to);
        if (target == null || (target == from && from.runsUnderOwnId())) {
            throw new IllegalArgumentException(from.id + " sends " + message + " to " + to
                    + (target == null ? ", which does not exist" : ": a message to self"));
        }
        Traffic.Count count = simulation.traffic.getOrCreateCount(simulation.program.messageType(part.name, message));
        count.sent++;
        if (message != lastMessage) {
            lastMessage = message;
            lastHash = simulation.hashed ? StableHash.of(message) : 0;
        }
        Interceptor.Verdict verdict =
                interceptor == null ? Interceptor.Verdict.PASS : interceptor.sent(from.id, to, count.type, message);
        long number = ++lastNumber;
        // A fault can start a process under another node's id. That process may send a message to the id of the node on
        // which it really runs; such a message is lost.
        Occurrence.Fate fate = target == from
                ? Occurrence.Fate.LOST
                : transmit(from.links.getOrCreate(from, target), part.name, message, number, count, verdict);
        simulation.fingerprint.mix(Fingerprint.EFFECTS, lastHash + to.number() + fate.hash);
        simulation.occurrence.sent.add(new Occurrence.Sent(to, message, count.type, fate, number));
        if (fate == Occurrence.Fate.LOST || fate == Occurrence.Fate.CUT) {
            count.dropped++;
        }
    }

    private Occurrence.Fate transmit(
            SimLink link, String part, Object message, long number, Traffic.Count count, Interceptor.Verdict verdict) {
        if (verdict.action() == Interceptor.Action.DROP) {
            return Occurrence.Fate.LOST;
        }
        if (verdict.action() == Interceptor.Action.HOLD) {
            held.add(new Held(verdict.by(), newMessage(link, part, message, number, count)));
            return Occurrence.Fate.HELD;
        }
        if (link.cuts != 0 || !areNeighborsInTopology(link.from, link.to)) {
            return Occurrence.Fate.CUT;
        }
        Conditions.Network network = simulation.network;
        Occurrence.Fate fate = drawFate(link, network);
        if (fate == Occurrence.Fate.LOST) {
            return fate;
        }
        if (verdict.action() == Interceptor.Action.CORRUPT) {
            fate = Occurrence.Fate.CORRUPTED;
        }
        long arrival = simulation.now + drawLatency(link, network);
        if (fate == Occurrence.Fate.STRAGGLES) {
            arrival += link.transitStream(choices).between(0, network.stragglerNanos());
        } else if (verdict.action() == Interceptor.Action.DELAY || verdict.nanos() > 0) {
            arrival += verdict.nanos();
            fate = verdict.action() == Interceptor.Action.DELAY ? Occurrence.Fate.DELAYED : fate;
        } else if (!network.reorder()) {
            arrival = Math.max(arrival, link.lastArrival);
            link.lastArrival = arrival;
        }
        QueuedEvent.Message sent = newMessage(link, part, message, number, count);
        sent.corrupt = fate == Occurrence.Fate.CORRUPTED;
        simulation.queue.add(sent, arrival);
        if (verdict.action() == Interceptor.Action.DUPLICATE) {
            simulation.queue.add(newMessage(link, part, message, number, count), arrival + drawLatency(link, network));
            simulation.occurrence.hasLateDuplicate |= fate == Occurrence.Fate.STRAGGLES || verdict.nanos() > 0;
            return Occurrence.Fate.DOUBLED;
        }
        if (fate == Occurrence.Fate.DOUBLED) {
            boolean late = link.transitStream(choices).choose(2) == 1;
            long extra = late
                    ? link.transitStream(choices).between(0, network.stragglerNanos())
                    : drawLatency(link, network);
            simulation.queue.add(newMessage(link, part, message, number, count), arrival + extra);
        }
        return fate;
    }

    private Occurrence.Fate drawFate(SimLink link, Conditions.Network network) {
        if (network.isFaultFree()) {
            return Occurrence.Fate
                    .ON_ITS_WAY; // Drawing no random number here saves a very large cluster the memory for one random
            // stream per link.
        }
        Choices.Stream transit = link.transitStream(choices);
        return switch (transit.rare(network.lossPpm(), network.duplicatePpm(), network.stragglePpm())) {
            case 1 -> Occurrence.Fate.LOST;
            case 2 -> Occurrence.Fate.DOUBLED;
            case 3 -> Occurrence.Fate.STRAGGLES;
            default ->
                network.corruptPpm() > 0 && transit.rare(network.corruptPpm()) == 1
                        ? Occurrence.Fate.CORRUPTED
                        : Occurrence.Fate.ON_ITS_WAY;
        };
    }

    private long drawLatency(SimLink link, Conditions.Network network) {
        Latency latency = network.regions().isEmpty() ? network.latency() : link.latency(network);
        if (latency instanceof Latency.Uniform fixed && fixed.loNanos() == fixed.hiNanos()) {
            return fixed.loNanos();
        }
        return latency.draw(link.transitStream(choices));
    }

    /**
     * Creates the delivery event for the message that is being sent. The caller adds the event to the queue or holds it
     * back.
     */
    private QueuedEvent.Message newMessage(
            SimLink link, String part, Object message, long number, Traffic.Count count) {
        QueuedEvent.Message created =
                new QueuedEvent.Message(link, part, message, count, lastHash, number, simulation.currentEvent);
        created.sender = link.from.runsUnderOwnId() ? null : link.from.runsAs;
        return created;
    }

    /** A message that is held back, and the id under which the interceptor asked to hold it. */
    private record Held(int by, QueuedEvent.Message message) {}

    /** Returns the messages that are held back. They are not in the event queue, so they get negative ids. */
    List<Waiting> listHeldMessages() {
        List<Waiting> all = new ArrayList<>();
        for (Held each : held) {
            QueuedEvent.Message item = each.message();
            String type = item.count.type;
            String text = Trace.content(type, item.content);
            long id = -1L - all.size();
            all.add(new Waiting(
                    id, "message", item.node.id, item.link.from.id, type, text, item.number, simulation.now));
        }
        return all;
    }

    /** Returns the message with the given id in {@link #listHeldMessages}; null if there is none. */
    Object findHeldMessage(long id) {
        return id < 0 && -1 - id < held.size() ? held.get((int) (-1 - id)).message().content : null;
    }

    /** Delivers the messages that were held under the id {@code by}, in the order of sending; returns how many. */
    int releaseHeldMessages(int by) {
        List<Held> waiting = new ArrayList<>(held);
        held.clear();
        for (Held each : waiting) {
            if (each.by() == by) {
                simulation.queue.add(each.message(), simulation.now);
            } else {
                held.add(each);
            }
        }
        return waiting.size() - held.size();
    }

    /**
     * Cuts one direction of a link. If {@code silent} is true, neither node notices the cut. Otherwise it is decided at
     * random, for each of the two nodes, whether and when it sees the connection close.
     */
    void cut(SimNode from, SimNode to, boolean silent) {
        from.links.getOrCreate(from, to).cuts++;
        if (!silent) {
            maybeScheduleHintDown(from, to);
            maybeScheduleHintDown(to, from);
        }
    }

    /**
     * Undoes one call of {@link #cut} for the given direction. The link works again when all of its cuts have been
     * undone.
     */
    void healCut(SimNode from, SimNode to) {
        SimLink link = from.links.getOrCreate(from, to);
        link.cuts = Math.max(0, link.cuts - 1);
        reconnect(from, to, simulation.events);
    }

    void healAll() {
        List<SimNode> nodes = simulation.nodes.all;
        nodes.forEach(node -> node.links.forEach(link -> link.cuts = 0));
        for (SimNode a : nodes) {
            for (SimNode b : a.peers()) {
                if (a.index < b.index) {
                    reconnect(a, b, simulation.events);
                }
            }
        }
    }

    private void maybeScheduleHintDown(SimNode observer, SimNode peer) {
        SimLink link = observer.links.find(peer);
        if (!observer.up || link == null || link.connectedTo == 0 || detector.oracle()) {
            return;
        }
        Choices.Stream hints = link.notificationStream(choices);
        int noticed = hints.choose(3);
        if (noticed > 0) {
            long delay = noticed == 1
                    ? hints.between(MIN_HINT_NANOS, MAX_HINT_NANOS)
                    : hints.between(MAX_HINT_NANOS, MAX_LATE_HINT_NANOS);
            scheduleHint(QueuedEvent.Kind.HINT_DOWN, link, link.connectedTo, delay, simulation.events);
        }
    }

    /**
     * Opens a connection between two nodes if they can connect, by scheduling a {@code HINT_UP} for each of them. If
     * the oracle is in use and {@code b} is down, schedules a {@code HINT_DOWN} for {@code a} instead.
     */
    void reconnect(SimNode a, SimNode b, long cause) {
        if (canConnect(a, b)) {
            long atMost = simulation.hasTextbookTiming && simulation.now > 0 && !detector.oracle() ? 0 : MAX_HINT_NANOS;
            scheduleHintUp(a.links.getOrCreate(a, b), atMost, cause);
            scheduleHintUp(b.links.getOrCreate(b, a), atMost, cause);
        } else if (detector.oracle() && a.up && !b.up) {
            SimLink link = a.links.getOrCreate(a, b);
            scheduleHint(
                    QueuedEvent.Kind.HINT_DOWN,
                    link,
                    NEVER_CONNECTED,
                    link.notificationStream(choices).between(MIN_HINT_NANOS, maxDetectionNanos()),
                    cause);
        }
    }

    /** Opens a connection if the nodes can connect, without notifying either end. */
    void connectWithoutNotifying(SimNode a, SimNode b) {
        if (canConnect(a, b)) {
            a.links.getOrCreate(a, b).connectedTo = b.incarnation;
            b.links.getOrCreate(b, a).connectedTo = a.incarnation;
        }
    }

    private void scheduleHintUp(SimLink link, long atMost, long cause) {
        if (link.connectedTo != link.to.incarnation) {
            long delay = link.notificationStream(choices).between(Math.min(MIN_HINT_NANOS, atMost), atMost);
            scheduleHint(QueuedEvent.Kind.HINT_UP, link, 0, delay, cause);
        }
    }

    private long maxDetectionNanos() {
        return Math.max(MIN_HINT_NANOS, detector.withinNanos());
    }

    /**
     * Returns whether a node gets the last messages of a connection before it learns that the connection has closed.
     */
    boolean deliversMessagesBeforeClose() {
        return !detector.oracle();
    }

    /** Returns for how much longer the oracle may suspect running nodes; zero or less once it is accurate. */
    private long remainingInaccuracyNanos() {
        return detector.oracle() ? detector.accurateFromNanos() - simulation.now : 0;
    }

    /**
     * Notifies the peers that a process has stopped, either through the sockets that its operating system closes or
     * through the oracle.
     */
    void onProcessEnded(SimNode ended, boolean silent) {
        for (SimNode peer : ended.peers()) {
            SimLink own = ended.links.find(peer);
            if (own != null) {
                own.connectedTo = 0;
            }
            SimLink link = peer.links.find(ended);
            if (link == null || !peer.up) {
                continue;
            }
            if (link.connectedTo == 0 && detector.oracle()) {
                // The peer's HINT_UP is still queued, and will be dropped. The oracle reports the crash all the same.
                link.connectedTo = ended.incarnation;
            }
            if (link.connectedTo != ended.incarnation) {
                continue;
            }
            if (detector.oracle() || (!silent && canDeliver(ended, peer))) {
                long delay = link.notificationStream(choices)
                        .between(MIN_HINT_NANOS, detector.oracle() ? maxDetectionNanos() : MAX_HINT_NANOS);
                if (own != null && deliversMessagesBeforeClose()) {
                    delay = Math.max(delay, own.lastArrival - simulation.now);
                }
                scheduleHint(QueuedEvent.Kind.HINT_DOWN, link, ended.incarnation, delay, simulation.events);
            }
        }
    }

    private void scheduleHint(QueuedEvent.Kind kind, SimLink link, int incarnation, long delay, long cause) {
        LongConsumer hint = kind == QueuedEvent.Kind.HINT_UP
                ? by -> deliverHintUp(link, by)
                : by -> deliverHintDown(link, incarnation, by);
        simulation.queue.add(new QueuedEvent.Step(kind, link.from, link.to.id, cause, hint), simulation.now + delay);
    }

    /**
     * Tells the node {@code link.from} that its connection to {@code link.to} has opened. Does nothing if the nodes can
     * no longer connect, or if the node already knows of the connection.
     */
    private void deliverHintUp(SimLink link, long cause) {
        if (!canConnect(link.from, link.to) || link.connectedTo == link.to.incarnation) {
            return;
        }
        if (link.connectedTo != 0) {
            link.connectedTo = 0;
            simulation.processes.notifyOfConnectionChange(link.from, link.to, false, cause);
        }
        if (link.from.up) {
            link.connectedTo = link.to.incarnation;
            if (remainingInaccuracyNanos() > 0) {
                long delay = link.notificationStream(choices).between(MIN_HINT_NANOS, 4 * maxDetectionNanos());
                scheduleHint(QueuedEvent.Kind.HINT_DOWN, link, link.connectedTo, delay, cause);
            }
            simulation.processes.notifyOfConnectionChange(link.from, link.to, true, cause);
        }
    }

    /**
     * Tells the node {@code link.from} that its connection to {@code link.to} has closed, unless the node already
     * knows. Schedules a reconnection if the nodes can connect.
     */
    private void deliverHintDown(SimLink link, long incarnation, long cause) {
        boolean neverConnected = incarnation == NEVER_CONNECTED && link.connectedTo == 0 && !link.to.up;
        if (!neverConnected && (link.connectedTo == 0 || link.connectedTo != incarnation)) {
            return;
        }
        boolean canConnect = canConnect(link.from, link.to);
        boolean falseSuspicion = detector.oracle() && canConnect && link.to.incarnation == incarnation;
        if (falseSuspicion && remainingInaccuracyNanos() <= 0) {
            return; // the false suspicion was scheduled before the oracle became accurate
        }
        link.connectedTo = 0;
        simulation.processes.notifyOfConnectionChange(link.from, link.to, false, cause);
        if (canConnect) {
            scheduleHintUp(
                    link,
                    falseSuspicion ? Math.min(remainingInaccuracyNanos(), 4 * maxDetectionNanos()) : MAX_HINT_NANOS,
                    simulation.events - 1);
        }
    }
}

package dev.regente.election.nomination;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Runs a classic ring with one queue for all messages; timers fire only when the queue is empty. */
final class RingRun {
    private record Flight(NodeId from, NodeId to, ElectionMessage message) {}

    final Map<String, Integer> sent = new TreeMap<>();
    final Map<String, Integer> delivered = new TreeMap<>();
    final List<String> explained = new ArrayList<>();
    final TreeSet<NodeId> down = new TreeSet<>();
    final TreeSet<String> cut = new TreeSet<>();
    int idsCarried;
    private final Function<NodeId, ClassicRing> kernels;
    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final Deque<Flight> inFlight = new ArrayDeque<>();

    /** The settings of the papers, without failure detector and limits, but with optional acknowledgement of hops. */
    static ClassicRingSettings settings(
            NodeId id, List<NodeId> order, List<NodeId> starters, long hopNanos, int successors) {
        boolean starts = starters.contains(id);
        return new ClassicRingSettings(id, order, List.of(), starts, true, hopNanos, Math.max(1, successors), 0, 0, 0);
    }

    /** One node. A restored copy replaces the kernel after each event, to check that the saved state is complete. */
    private final class Node implements Host<ElectionMessage> {
        final NodeId id;
        final Deque<String> timers = new ArrayDeque<>();
        ClassicRing kernel;

        Node(NodeId id) {
            this.id = id;
            this.kernel = kernels.apply(id);
        }

        void on(Event<ElectionMessage> event) {
            kernel.on(event, this);
            Value saved = kernel.save();
            kernel = kernels.apply(id);
            kernel.restore(saved);
            if (!kernel.save().equals(saved)) {
                throw new IllegalStateException("restored " + kernel.save() + " from " + saved);
            }
        }

        @Override
        public long now() {
            return 0;
        }

        @Override
        public void send(NodeId to, ElectionMessage message) {
            sent.merge(message.body().type(), 1, Integer::sum);
            if (message.body() instanceof ElectionMessage.RingMessage it
                    && it.kind() == ElectionMessage.RingMessage.Kind.ELECTION) {
                idsCarried += it.ids().size();
            }
            inFlight.add(new Flight(id, to, message));
        }

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
            timers.remove(timer);
            timers.add(timer);
        }

        @Override
        public void stopTimer(String timer) {
            timers.remove(timer);
        }

        @Override
        public long persist(String store, Value record) {
            throw new IllegalStateException("nothing is durable at level classic");
        }

        @Override
        public int choose(String label, int n) {
            return 0;
        }

        @Override
        public void publish(Notice notice) {
            // the leader is read from the kernel
        }

        @Override
        public void explain(Explanation explanation) {
            explained.add(id + " " + explanation.key());
        }
    }

    RingRun(List<NodeId> order, Function<NodeId, ClassicRing> kernels) {
        this.kernels = kernels;
        order.forEach(id -> nodes.put(id, new Node(id)));
    }

    /** Starts all nodes that are up, in the order of their ids, before any message is delivered. */
    RingRun start() {
        nodes.forEach((id, node) -> {
            if (!down.contains(id)) {
                node.on(new Event.Started<>(Restored.NOTHING, id.number()));
            }
        });
        return this;
    }

    void event(int id, Event<ElectionMessage> event) {
        nodes.get(NodeId.of(id)).on(event);
    }

    /** Starts a new process of this node. */
    void restart(int id) {
        down.remove(NodeId.of(id));
        Node fresh = new Node(NodeId.of(id));
        nodes.put(NodeId.of(id), fresh);
        fresh.on(new Event.Started<>(Restored.NOTHING, id));
    }

    /** Delivers the oldest message; returns false if there is none. */
    boolean step() {
        Flight flight = inFlight.poll();
        if (flight == null) {
            return false;
        }
        boolean arrives = !down.contains(flight.to())
                && !cut.contains(flight.from().number() + "->" + flight.to().number());
        if (arrives) {
            delivered.merge(flight.message().body().type(), 1, Integer::sum);
            nodes.get(flight.to()).on(new Event.Received<>(flight.from(), flight.message()));
        }
        return true;
    }

    /** Runs until no message is in flight and no hop timer runs, or until the given number of steps. */
    RingRun settle(int maxSteps) {
        for (int i = 0; i < maxSteps; i++) {
            if (!step() && !fireHop()) {
                return this;
            }
        }
        return this;
    }

    private boolean fireHop() {
        for (Node node : nodes.values()) {
            for (String timer : List.copyOf(node.timers)) {
                if (timer.startsWith("HOP-") && !down.contains(node.id)) {
                    node.timers.remove(timer);
                    node.on(new Event.TimerFired<>(timer));
                    return true;
                }
            }
        }
        return false;
    }

    boolean isIdle() {
        return inFlight.isEmpty();
    }

    int sent(String type) {
        return sent.getOrDefault(type, 0);
    }

    int delivered(String type) {
        return delivered.getOrDefault(type, 0);
    }

    /** The leader that each running node knows, in the order of their ids; 0 for none. */
    List<Integer> leaders() {
        List<Integer> leaders = new ArrayList<>();
        nodes.forEach((id, node) -> {
            if (!down.contains(id)) {
                leaders.add(
                        node.kernel.leader() == null ? 0 : node.kernel.leader().number());
            }
        });
        return leaders;
    }
}

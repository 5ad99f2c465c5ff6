package dev.regente.election.confirmation;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.nomination.RingNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Election kernels in virtual time, of which several may run as one node. As over TCP, a process has one connection for each id, and its
 * messages arrive in order.
 */
final class ClonedCluster {
    private static final long STEP_NANOS = 10_000_000;

    final List<Instance> running = new ArrayList<>();
    final Set<String> violations = new HashSet<>();
    /** How often a running process has given up its vote because of another one. */
    int returns;

    private final int size;
    private final SafetyLevel safety;
    private final boolean isRing;
    private final boolean namesSessions;
    private final SplittableRandom random;
    private final Set<Long> tokens = new HashSet<>();
    private long now;

    ClonedCluster(int size, SafetyLevel safety, boolean isRing, boolean namesSessions, SplittableRandom random) {
        this.size = size;
        this.safety = safety;
        this.isRing = isRing;
        this.namesSessions = namesSessions;
        this.random = random;
        for (int id = 1; id <= size; id++) {
            start(NodeId.of(id), List.of(), 0);
        }
    }

    private Instance start(NodeId id, List<Value> disk, long copy) {
        Instance process = new Instance(id, disk, copy);
        running.add(process);
        process.handle(new Event.Started<>(new Restored(Map.of(TermRecord.STORE, disk), copy), id.number()));
        return process;
    }

    /** Starts another process from a copy of this one's disk, which it may or may not recognise as a copy. */
    Instance startClone(Instance original, boolean isRecognised) {
        return start(original.id, original.disk, isRecognised ? random.nextLong(1, Long.MAX_VALUE) : original.copy);
    }

    Instance restart(Instance process) {
        kill(process);
        return start(process.id, process.disk, process.copy);
    }

    void kill(Instance process) {
        isolate(process);
        running.remove(process);
    }

    void isolate(Instance process) {
        List.copyOf(process.links.values()).forEach(other -> disconnect(process, other));
    }

    void disconnect(Instance one, Instance other) {
        if (other.equals(one.links.get(other.id))) {
            one.linkDown(other);
            other.linkDown(one);
        }
    }

    /** Connects two processes, unless one of them is connected with another process of the other's id. */
    void connect(Instance one, Instance other) {
        if (one.id.equals(other.id) || other.equals(one.links.get(other.id))) {
            return;
        }
        if (one.links.containsKey(other.id)) {
            other.refusedBy(one);
        } else if (other.links.containsKey(one.id)) {
            one.refusedBy(other);
        } else {
            one.links.put(other.id, other);
            other.links.put(one.id, one);
            one.linkUp(other);
            other.linkUp(one);
        }
    }

    void connectAll() {
        running.forEach(one -> running.forEach(other -> connect(one, other)));
    }

    void run(long millis) {
        for (long end = now + millis * 1_000_000; now < end; now += STEP_NANOS) {
            running.forEach(Instance::step);
            if (safety == SafetyLevel.LEASED && leaders().size() > 1) {
                violations.add("two lead");
            }
        }
    }

    List<Instance> leaders() {
        return running.stream().filter(each -> each.kernel.isLeader(now)).toList();
    }

    final class Instance implements Host<ElectionMessage> {
        final NodeId id;
        final ElectionKernel kernel;
        private final long session = random.nextLong();
        private final long copy;
        private final Map<NodeId, Instance> links = new TreeMap<>();
        private final Map<NodeId, ArrayDeque<ElectionMessage>> inboxes = new TreeMap<>();
        private final Map<String, Long> timers = new TreeMap<>();
        private final ArrayDeque<Value> writes = new ArrayDeque<>();
        private List<Value> disk;
        private long durable;

        private Instance(NodeId id, List<Value> disk, long copy) {
            this.id = id;
            this.disk = disk;
            this.copy = copy;
            this.kernel = new ElectionKernel(
                    RoundTimes.settings(id, Roster.of(size), safety),
                    isRing ? RingNominator::new : BullyNominator::new);
        }

        private void handle(Event<ElectionMessage> event) {
            kernel.on(event, this);
            if (event instanceof Event.LinkDown) {
                kernel.restore(kernel.save());
            }
        }

        private void ask(Ask ask) {
            if (namesSessions) {
                handle(new Event.Asked<>(ask));
            }
        }

        private void linkUp(Instance other) {
            inboxes.computeIfAbsent(other.id, any -> new ArrayDeque<>());
            ask(new ElectionAsk.Session(other.id, other.session));
            handle(new Event.LinkUp<>(other.id));
        }

        private void linkDown(Instance other) {
            links.remove(other.id);
            inboxes.remove(other.id);
            handle(new Event.LinkDown<>(other.id));
        }

        /** The news of a refusal may be lost with its connection. */
        private void refusedBy(Instance other) {
            if (random.nextBoolean()) {
                ask(new ElectionAsk.CloneIsRunning(other.id));
            }
        }

        /** Lets some of the writes and messages finish, and fires the timers that are due. */
        private void step() {
            while (!writes.isEmpty() && random.nextInt(4) > 0) {
                disk = List.of(writes.remove());
                handle(new Event.Durable<>(++durable));
            }
            inboxes.forEach((from, inbox) -> {
                while (!inbox.isEmpty() && random.nextInt(6) > 0) {
                    handle(new Event.Received<>(from, inbox.remove()));
                }
            });
            for (String timer : List.copyOf(timers.keySet())) {
                if (timers.getOrDefault(timer, Long.MAX_VALUE) <= now) {
                    timers.remove(timer);
                    handle(new Event.TimerFired<>(timer));
                }
            }
        }

        @Override
        public long now() {
            return now;
        }

        @Override
        public void send(NodeId to, ElectionMessage message) {
            if (links.containsKey(to)) {
                links.get(to)
                        .inboxes
                        .computeIfAbsent(id, any -> new ArrayDeque<>())
                        .add(message);
            }
        }

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
            timers.put(timer, now + random.nextLong(atLeastNanos, atMostNanos + 1));
        }

        @Override
        public void stopTimer(String timer) {
            timers.remove(timer);
        }

        @Override
        public long persist(String store, Value record) {
            writes.add(record);
            return durable + writes.size();
        }

        @Override
        public int choose(String label, int n) {
            return random.nextInt(n);
        }

        @Override
        public void publish(Notice notice) {
            if (notice instanceof ElectionNotice.Elected elected && !tokens.add(elected.token())) {
                violations.add("token " + elected.token() + " was given twice");
            }
        }

        @Override
        public void explain(Explanation explanation) {
            returns += explanation.key().equals(ElectionKernel.RETURNED_FROM_COPY) ? 1 : 0;
        }
    }
}

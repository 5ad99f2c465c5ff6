package dev.regente.election;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.tcp.MeshConfig;
import dev.regente.election.wire.ElectionCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the code of a fail-over, which a JVM runs several times slower at first. Three kernels in this object elect one leader after
 * the other, in virtual time and without sockets and files.
 */
final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final int NODES = 3;
    /** Needs about 40 ms of processor time. More made no fail-over faster. */
    private static final int EVENTS = 500;
    /** Once is enough for a process. */
    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private final List<Node> nodes = new ArrayList<>();
    private final Queue<Runnable> events = new ArrayDeque<>();
    private final ElectionCodec codec = new ElectionCodec();
    private final boolean handsOver;
    private long now;
    /** The node that was elected last, until {@link #run} has seen it. */
    private Node elected;

    WarmUp(ElectionConfig like) {
        handsOver = like.safety() != Safety.CLASSIC;
        for (int i = 1; i <= NODES; i++) {
            Election election = Election.builder(MeshConfig.REHEARSAL)
                    .node(i)
                    .peers("1=127.0.0.1:1,2=127.0.0.1:2,3=127.0.0.1:3")
                    .volatileData()
                    .algorithm(like.algorithm())
                    .safety(like.safety())
                    .build();
            nodes.add(new Node(election.config()));
        }
    }

    /** Prevents a warm-up that is not needed any more. */
    static void skip() {
        BEGUN.set(true);
    }

    /** Warms up in a thread of its own, unless this process has done so. */
    static void begin(ElectionConfig like) {
        if (like.leaseStore() == null && !like.cluster().equals(MeshConfig.REHEARSAL) && !BEGUN.getAndSet(true)) {
            Thread thread = new Thread(
                    () -> {
                        try {
                            int leads = new WarmUp(like).run();
                            LOG.debug("warmed up with {} elections", leads);
                        } catch (RuntimeException | Error e) {
                            LOG.debug("could not warm up", e); // the first fail-over takes longer then
                        }
                    },
                    "regente-warm-up");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Ends each lead: cuts the leader's connections until there is another one, or lets it hand over. Returns the number of leads. */
    int run() {
        for (Node node : nodes) {
            node.deliver(new Event.Started<>(Restored.NOTHING, node.self.number()));
        }
        Node isolated = nodes.get(0);
        isolated.connected = false;
        setConnected(isolated, true);
        int leads = 0;
        for (int i = 0; i < EVENTS; i++) {
            Runnable event = events.poll();
            if (event != null) {
                event.run();
            } else {
                nodes.stream().min(Comparator.comparingLong(Node::nextTimer)).ifPresent(Node::fireTimer);
            }
            if (elected != null) {
                Node leader = elected;
                elected = null;
                if (leads++ % 2 == 1 && handsOver) {
                    leader.deliver(new Event.Asked<>(new ElectionAsk.HandOff(null)));
                } else {
                    setConnected(isolated, true);
                    isolated = leader;
                    setConnected(isolated, false);
                }
            }
        }
        return leads;
    }

    private void setConnected(Node node, boolean connected) {
        for (Node other : nodes) {
            if (node.connected != connected && other != node) {
                node.deliver(connected ? new Event.LinkUp<>(other.self) : new Event.LinkDown<>(other.self));
                other.deliver(connected ? new Event.LinkUp<>(node.self) : new Event.LinkDown<>(node.self));
            }
        }
        node.connected = connected;
    }

    /** A kernel with its timers. */
    private final class Node implements Host<ElectionMessage> {
        final NodeId self;
        private final Kernel<ElectionMessage> kernel;
        private final ElectionState state;
        private final Map<String, Long> timers = new TreeMap<>();
        private boolean connected = true;
        private long tickets;

        Node(ElectionConfig config) {
            self = config.self();
            kernel = config.kernel();
            state = new ElectionState(self, new Callbacks(), (name, callback) -> callback.run(), (lead, pause) -> {});
        }

        void deliver(Event<ElectionMessage> event) {
            events.add(() -> kernel.on(event, this));
        }

        long nextTimer() {
            return timers.values().stream().mapToLong(each -> each).min().orElse(Long.MAX_VALUE);
        }

        void fireTimer() {
            long due = nextTimer();
            now = Math.max(now, due);
            timers.entrySet().stream()
                    .filter(each -> each.getValue() == due)
                    .findFirst()
                    .ifPresent(each -> {
                        timers.remove(each.getKey());
                        deliver(new Event.TimerFired<>(each.getKey()));
                    });
        }

        @Override
        public long now() {
            return now;
        }

        @Override
        public void send(NodeId to, ElectionMessage message) {
            Node receiver = nodes.get(to.number() - 1);
            if (connected && receiver.connected) {
                try {
                    receiver.deliver(new Event.Received<>(self, codec.decode(codec.encode(message))));
                } catch (MalformedMessage e) {
                    throw new IllegalStateException(e);
                }
            }
        }

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
            // each node waits another part of the time, or all would try at once for ever
            timers.put(timer, now + atLeastNanos + (atMostNanos - atLeastNanos) / NODES * self.number());
        }

        @Override
        public void stopTimer(String timer) {
            timers.remove(timer);
        }

        @Override
        public long persist(String store, Value record) {
            deliver(new Event.Durable<>(++tickets));
            return tickets;
        }

        @Override
        public int choose(String label, int n) {
            return self.number() % n;
        }

        @Override
        public void publish(Notice notice) {
            state.published(notice, now);
            if (notice instanceof ElectionNotice.Elected && connected) {
                elected = this;
            }
        }

        @Override
        public void explain(Explanation explanation) {
            state.explained(explanation, now);
        }
    }
}

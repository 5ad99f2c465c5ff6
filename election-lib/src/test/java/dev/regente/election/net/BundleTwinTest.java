package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.SafetyLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs three nodes with several elections each twice through the same faults in virtual time: once with single
 * messages, once with bundles of all messages that a node sends to a peer at one moment. Every kernel must see the same
 * events at the same moments.
 */
class BundleTwinTest {
    private static final int NODES = 3;
    private static final int ELECTIONS = 12;
    private static final long MILLI = 1_000_000L;
    private static final long PERIOD = 100 * MILLI;

    /** The kernels and connections of one run. */
    private static final class World {
        private record Due(long at, long order, int node, Runnable work) {}

        private final boolean bundled;
        private final PriorityQueue<Due> queue =
                new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::order));
        private final Map<String, KernelHost> hosts = new TreeMap<>();
        private final Map<String, Direction> directions = new TreeMap<>();
        private final ElectionCodec codec = new ElectionCodec();
        private long now;
        private long orders;
        private long bytes;
        private long frames;

        World(boolean bundled, SafetyLevel safety) {
            this.bundled = bundled;
            for (int node = 1; node <= NODES; node++) {
                for (int election = 0; election < ELECTIONS; election++) {
                    KernelHost host = new KernelHost(this, node, election, safety);
                    hosts.put(node + "/" + election, host);
                    at(0, node, () -> host.deliver(new Event.Started<>(Restored.NOTHING, host.node)));
                }
                for (int peer = 1; peer <= NODES; peer++) {
                    directions.put(node + ">" + peer, new Direction());
                }
            }
        }

        private void at(long delay, int node, Runnable work) {
            queue.add(new Due(now + delay, orders++, node, work));
        }

        /** Both nodes see the connection open or close at the same moment; messages in flight are lost. */
        void link(int a, int b, boolean up) {
            for (int[] way : new int[][] {{a, b}, {b, a}}) {
                Direction direction = directions.get(way[0] + ">" + way[1]);
                direction.reset(up);
                for (int election = 0; election < ELECTIONS; election++) {
                    if (up) {
                        direction.out.writeElectionOpened(election, "e" + election, "");
                    }
                }
            }
            for (int[] way : new int[][] {{a, b}, {b, a}}) {
                for (int election = 0; election < ELECTIONS; election++) {
                    NodeId peer = NodeId.of(way[1]);
                    hosts.get(way[0] + "/" + election)
                            .deliver(up ? new Event.LinkUp<>(peer) : new Event.LinkDown<>(peer));
                }
                flush(way[0]);
            }
        }

        /** Runs the events up to this time. All events of a node at one moment are one turn of its event loop. */
        void run(long untilMillis) {
            while (!queue.isEmpty() && queue.peek().at <= untilMillis * MILLI) {
                Due first = queue.poll();
                now = first.at;
                int node = first.node;
                out(node).forEach(direction -> direction.out.beginRound(RoundKind.HEARTBEATS, now));
                first.work.run();
                while (!queue.isEmpty() && queue.peek().at == now && queue.peek().node == node) {
                    queue.poll().work.run();
                }
                flush(node);
            }
            now = untilMillis * MILLI;
        }

        private List<Direction> out(int node) {
            List<Direction> all = new ArrayList<>();
            for (int peer = 1; peer <= NODES; peer++) {
                all.add(directions.get(node + ">" + peer));
            }
            return all;
        }

        private void flush(int node) {
            for (int id = 1; id <= NODES; id++) {
                int peer = id;
                Direction direction = directions.get(node + ">" + peer);
                for (byte[] bundle : direction.out.takeBundles()) {
                    if (bundled && direction.up) {
                        bytes += bundle.length;
                        frames++;
                        travel(node, peer, () -> direction.receive(bundle, this, node, peer));
                    }
                }
            }
        }

        private void travel(int from, int to, Runnable arrival) {
            Direction direction = directions.get(from + ">" + to);
            int life = direction.lives;
            // messages of two nodes never reach a third at the same moment: their order would be undefined
            at(MILLI + from * 1000L + to * 10L, to, () -> {
                if (direction.lives == life) {
                    arrival.run();
                }
            });
        }

        void send(KernelHost from, NodeId to, ElectionMessage message) {
            Direction direction = directions.get(from.node + ">" + to.number());
            if (!direction.up) {
                return;
            }
            if (bundled) {
                direction.out.add(from.election, message);
                return;
            }
            byte[] encoded = codec.encode(message);
            bytes += encoded.length;
            frames++;
            KernelHost target = hosts.get(to.number() + "/" + from.election);
            travel(from.node, to.number(), () -> target.deliver(new Event.Received<>(NodeId.of(from.node), message)));
        }
    }

    /** One direction of one connection. */
    private static final class Direction {
        private boolean up;
        private int lives;
        private BundleWriter out = new BundleWriter();
        private BundleReader in = new BundleReader();

        void reset(boolean nowUp) {
            up = nowUp;
            lives++;
            out = new BundleWriter();
            in = new BundleReader();
        }

        void receive(byte[] bundle, World world, int from, int to) {
            Direction back = world.directions.get(to + ">" + from);
            try {
                in.read(bundle, new BundleReader.Listener() {
                    @Override
                    public void onElectionOpened(int number, String name, String profile) {
                        assertThat(name).isEqualTo("e" + number);
                    }

                    @Override
                    public void onElectionClosed(int number) {
                        throw new AssertionError("nothing is closed here");
                    }

                    @Override
                    public void onRoundBegin(RoundKind kind, long stampNanos) {
                        if (kind == RoundKind.HEARTBEATS) {
                            back.out.beginRound(RoundKind.ACKNOWLEDGEMENTS, stampNanos);
                        }
                    }

                    @Override
                    public void onRoundEnd() {
                        back.out.endRound();
                    }

                    @Override
                    public void onMessage(int number, ElectionMessage message) {
                        world.hosts.get(to + "/" + number).deliver(new Event.Received<>(NodeId.of(from), message));
                    }
                });
            } catch (MalformedMessage e) {
                throw new AssertionError(e);
            }
        }
    }

    /** One kernel and the history of its events. */
    private static final class KernelHost implements Host<ElectionMessage> {
        private final World world;
        private final int node;
        private final int election;
        private final ElectionKernel kernel;
        private final List<String> history = new ArrayList<>();
        private final Map<String, Integer> timers = new TreeMap<>();
        private long tickets;

        KernelHost(World world, int node, int election, SafetyLevel safety) {
            this.world = world;
            this.node = node;
            this.election = election;
            List<Roster.Member> members = new ArrayList<>();
            for (int id = 1; id <= NODES; id++) {
                members.add(new Roster.Member(NodeId.of(id), Roster.Role.VOTER, (id + election) % NODES));
            }
            ElectionSettings settings = ElectionSettings.of(NodeId.of(node), new Roster(members), safety);
            this.kernel = new ElectionKernel(settings, BullyNominator::new);
        }

        void deliver(Event<ElectionMessage> event) {
            history.add(world.now + " " + event);
            kernel.on(event, this);
        }

        @Override
        public long now() {
            return world.now;
        }

        @Override
        public void send(NodeId to, ElectionMessage message) {
            world.send(this, to, message);
        }

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
            int turn = timers.merge(timer, 1, Integer::sum);
            long least = Math.max(0, atLeastNanos);
            long spread = Math.max(0, atMostNanos - least);
            // a delay in the range, the same in both runs
            long delay = least + spread * ((node * 7L + election * 3L + turn) % 11) / 11;
            if (spread == 0 && least == PERIOD) {
                // heartbeats of one node are aligned
                long phase = node * MILLI / 8;
                delay = (world.now - phase + 2 * PERIOD - 1) / PERIOD * PERIOD + phase - world.now;
            }
            world.at(delay, node, () -> {
                if (timers.get(timer) == turn) {
                    deliver(new Event.TimerFired<>(timer));
                }
            });
        }

        @Override
        public void stopTimer(String timer) {
            timers.merge(timer, 1, Integer::sum);
        }

        @Override
        public long persist(String store, Value record) {
            long ticket = ++tickets;
            world.at(2 * MILLI, node, () -> deliver(new Event.Durable<>(ticket)));
            return ticket;
        }

        @Override
        public int choose(String label, int n) {
            return 0;
        }

        @Override
        public void publish(Notice notice) {
            history.add(world.now + " says " + notice);
        }

        @Override
        public void explain(Explanation explanation) {
            history.add(world.now + " explains " + explanation);
        }
    }

    private static World runWithFaults(boolean bundled, SafetyLevel safety) {
        World world = new World(bundled, safety);
        world.run(5);
        world.link(1, 2, true);
        world.link(1, 3, true);
        world.link(2, 3, true);
        world.run(4_000);
        // a hand-off of one
        world.hosts.values().stream()
                .filter(host -> host.election == 1 && host.kernel.token() > 0)
                .forEach(host ->
                        world.at(0, host.node, () -> host.deliver(new Event.Asked<>(new ElectionAsk.HandOff(null)))));
        world.run(6_000);
        world.link(1, 3, false);
        world.link(2, 3, false);
        world.run(9_000);
        world.link(2, 3, true);
        world.run(12_000);
        world.link(1, 3, true);
        world.run(15_000);
        return world;
    }

    private static void assertSame(String name, List<String> plain, List<String> bundled) {
        for (int i = 0; i < Math.max(plain.size(), bundled.size()); i++) {
            String left = i < plain.size() ? plain.get(i) : "nothing";
            String right = i < bundled.size() ? bundled.get(i) : "nothing";
            assertThat(right)
                    .as("%s, after %s", name, plain.subList(Math.max(0, i - 3), Math.min(i, plain.size())))
                    .isEqualTo(left);
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = SafetyLevel.class,
            names = {"TOKENS", "LEASED"})
    void bundlesDoNotChangeEventsOfKernels(SafetyLevel safety) {
        World plain = runWithFaults(false, safety);
        World bundled = runWithFaults(true, safety);
        plain.hosts.forEach((name, host) -> {
            assertSame(name, host.history, bundled.hosts.get(name).history);
            assertThat(bundled.hosts.get(name).kernel.save()).as(name).isEqualTo(host.kernel.save());
        });
        assertThat(plain.hosts.values().stream().filter(host -> host.kernel.token() > 0))
                .as("each election has its leader")
                .hasSize(ELECTIONS);
        assertThat(bundled.bytes).isLessThan(plain.bytes / 3);
        assertThat(bundled.frames).isLessThan(plain.frames / 3);
    }
}

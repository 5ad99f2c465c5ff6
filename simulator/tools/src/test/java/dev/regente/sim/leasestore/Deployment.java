package dev.regente.sim.leasestore;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.SafetyLevel;
import dev.regente.sim.election.NominationAlgorithm;
import java.util.ArrayList;
import java.util.List;

/** A drawn cluster with a lease store: its settings, its connections and the speed of its store. Times are in nanoseconds. */
final class Deployment {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;
    static final long NEVER = Long.MAX_VALUE / 4;

    enum Connections {
        ALL,
        NONE,
        SOME
    }

    enum Speed {
        FAST,
        SLOW,
        PER_NODE,
        JITTER,
        SLOW_WRITES
    }

    /** What happens to the leader after the faults. */
    enum Ending {
        NOTHING,
        KILL,
        POWER_CUT,
        STOP,
        STEP_DOWN,
        TRANSFER
    }

    /** One instance, with the faults that outlast its processes. */
    static final class Instance {
        final NodeId id;
        final long lease;
        final long latency;
        final int priority;
        final List<NodeId> peers = new ArrayList<>();

        /** The newest process, or null before the first start. */
        QueuedCandidate process;

        long outageEnd;
        /** Whether requests hang during the outage, instead of failing at once. */
        boolean hangs;

        long lostAnswersEnd;

        private Instance(NodeId id, long lease, long latency, int priority) {
            this.id = id;
            this.lease = lease;
            this.latency = latency;
            this.priority = priority;
        }
    }

    final List<Instance> instances = new ArrayList<>();
    final NodeId store;
    final boolean isKubernetes;
    final boolean isLeased;
    final boolean hasDefaults;
    final Connections connections;
    final Speed speed;
    final Ending ending;
    final NominationAlgorithm algorithm;
    final long heartbeat;
    final long timeout;
    final long longestLease;
    /** The longest time for an answer of the store, which is below a quarter of the shortest lease. */
    final long slowestAnswer;

    Deployment(Draw draw) {
        int count = draw.pick(1, 2, 2, 2, 3, 3, 3, 4, 5, 6, 7);
        store = NodeId.of(count + 1);
        isKubernetes = draw.coin();
        isLeased = !draw.oneIn(3);
        connections = draw.pick(Connections.ALL, Connections.ALL, Connections.NONE, Connections.NONE, Connections.SOME);
        speed = draw.pick(
                Speed.FAST, Speed.FAST, Speed.FAST, Speed.SLOW, Speed.PER_NODE, Speed.JITTER, Speed.SLOW_WRITES);
        ending = draw.pick(Ending.values());
        algorithm = draw.oneIn(5) ? NominationAlgorithm.RING : NominationAlgorithm.BULLY;
        hasDefaults = !draw.oneIn(3);
        long lease = (hasDefaults ? (isKubernetes ? 15 : 3) : draw.pick(1, 2, 5, 10, 30)) * SECOND;
        heartbeat = hasDefaults ? 100 * MILLI : Math.min(lease / 4, draw.pick(100, 200, 500, 1_000) * MILLI);
        timeout = hasDefaults ? 500 * MILLI : heartbeat * draw.pick(2, 3, 5, 10);
        drawInstances(draw, count, lease);
        longestLease = instances.stream().mapToLong(each -> each.lease).max().orElseThrow();
        slowestAnswer = instances.stream().mapToLong(each -> each.latency).max().orElseThrow() + 3 * MILLI;
        drawConnections(draw);
    }

    private void drawInstances(Draw draw, int count, long lease) {
        long otherLease = draw.oneIn(8) ? lease * draw.pick(2, 3, 5) : lease;
        // The rest of the quarter is for the clocks and the simulated network.
        long quarter = lease / 4 * 98 / 100 - 3 * MILLI;
        long common = draw.oneIn(4) ? quarter : draw.between(0, quarter);
        boolean hasPriorities = draw.oneIn(3);
        for (int number = 1; number <= count; number++) {
            long ownLease = draw.coin() ? lease : otherLease;
            long latency = switch (speed) {
                case FAST -> draw.between(MILLI, 10 * MILLI);
                case PER_NODE -> draw.between(0, quarter);
                default -> common;
            };
            instances.add(new Instance(NodeId.of(number), ownLease, latency, hasPriorities ? draw.below(3) : 0));
        }
    }

    private void drawConnections(Draw draw) {
        for (Instance one : instances) {
            for (Instance other : instances.subList(0, one.id.number() - 1)) {
                if (connections == Connections.ALL || (connections == Connections.SOME && draw.coin())) {
                    one.peers.add(other.id);
                    other.peers.add(one.id);
                }
            }
        }
    }

    Instance instance(NodeId id) {
        return instances.get(id.number() - 1);
    }

    ElectionSettings settings(Instance instance) {
        Roster alone = new Roster(List.of(new Roster.Member(instance.id, Roster.Role.VOTER, instance.priority)));
        return ElectionSettings.of(instance.id, alone, isLeased ? SafetyLevel.LEASED : SafetyLevel.TOKENS)
                .withTimes(heartbeat, timeout, instance.lease)
                .withDriftPpm(10_000);
    }

    /** Returns the time between two renewals, as the real store asks for it. */
    long renewalInterval(Instance instance) {
        long third = instance.lease / 3;
        return isKubernetes ? Math.min(third, Math.max(2 * SECOND, instance.lease / 15 * 2)) : third;
    }

    /** Returns the time after which a real node gives up a request. */
    long requestTimeout(Instance instance) {
        return isKubernetes ? Math.max(SECOND, instance.lease / 3) : Math.max(6 * SECOND, slowestAnswer);
    }

    /** Returns until when a request whose answer was lost may block the instance. */
    long blockedUntil(Instance instance) {
        return instance.lostAnswersEnd == 0 ? 0 : instance.lostAnswersEnd + requestTimeout(instance);
    }

    /** Returns what was drawn, for messages and for counting. */
    List<String> traits() {
        boolean hasEqualLeases = instances.stream().allMatch(each -> each.lease == longestLease);
        return List.of(
                instances.size() + " instances",
                (hasDefaults ? "defaults of " : "other times with ") + (isKubernetes ? "Kubernetes" : "a database"),
                isLeased ? "leased" : "tokens",
                algorithm.name(),
                connections + " connections",
                speed + " store",
                hasEqualLeases ? "equal leases" : "unequal leases");
    }
}

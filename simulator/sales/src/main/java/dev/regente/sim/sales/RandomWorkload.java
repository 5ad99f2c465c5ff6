package dev.regente.sim.sales;

import dev.regente.sim.core.Conditions.Network;
import dev.regente.sim.core.Latency;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A weighted random mix of requests and faults for the replicas of the sales log, which
 * {@link WorstCaseElectionSimulation} executes. That simulation has no real election. Instead, the workload makes a
 * node the coordinator by granting it a token, which is the number of the leader's term.
 *
 * @param weights the relative frequency of each action; actions without a weight never happen
 * @param maxIntervalMicros the longest time between two actions
 * @param maxFaultMicros the longest duration of a fault
 * @param steps the number of actions
 * @param batch the maximum number of log entries per message
 */
record RandomWorkload(
        Map<Action, Integer> weights,
        long maxIntervalMicros,
        long maxFaultMicros,
        int steps,
        int batch,
        Network network) {

    /** A request or a fault. */
    enum Action {
        /** A node is granted a token that is higher than all earlier tokens. */
        NEW_TOKEN,
        /**
         * A node is granted a random token, which is at most one above the highest token so far. If that token was
         * granted before, it goes to the same node as before.
         */
        ANY_TOKEN,
        /** A node's token is revoked. */
        END_LEAD,
        /**
         * A client proposes a log entry, usually to a node that accepts proposals, and sometimes repeats an earlier
         * proposal.
         */
        PROPOSE,
        /** A client makes a linearizable read. */
        READ,
        /** A leader is asked to transfer leadership to some node. */
        HAND_OFF,
        /** A process crashes, and restarts later. */
        CRASH,
        /** One node is isolated for a while. */
        ISOLATE,
        /** One direction of one link is cut for a while. */
        CUT,
        /** One disk is slow for a while. */
        SLOW_DISK,
        /** One disk fails until the process ends. */
        FAIL_DISK,
        /** One process is paused for a while. */
        PAUSE,
        /** The disk of one node is restored from an older copy. Within a run, this always happens to the same node. */
        RETURN_DISK
    }

    /** A mix of all actions except the restoring of disks from older copies. */
    static final RandomWorkload MIXED = new RandomWorkload(
                    new EnumMap<>(Action.class), 20_000, 300_000, 250, 2, createNetwork(10_000, 10_000, 1_000_000))
            .with(Action.NEW_TOKEN, 8)
            .with(Action.ANY_TOKEN, 4)
            .with(Action.END_LEAD, 2)
            .with(Action.PROPOSE, 40)
            .with(Action.READ, 5)
            .with(Action.HAND_OFF, 2)
            .with(Action.CRASH, 5)
            .with(Action.ISOLATE, 4)
            .with(Action.CUT, 4)
            .with(Action.SLOW_DISK, 3)
            .with(Action.FAIL_DISK, 1)
            .with(Action.PAUSE, 2);

    /** A workload in which leadership changes every few messages, and processes crash frequently. */
    static final RandomWorkload DUELS = MIXED.withTiming(4_000, 30_000)
            .with(Action.NEW_TOKEN, 25)
            .with(Action.ANY_TOKEN, 10)
            .with(Action.PROPOSE, 25)
            .with(Action.CRASH, 15)
            .with(Action.ISOLATE, 10)
            .withSteps(300);

    /**
     * A workload in which coordinators copy old entries one by one, and fail before they write an entry of their own
     * term. This finds bugs in committing entries of older terms.
     */
    static final RandomWorkload SHORT_MESSAGES = DUELS.withBatchSize(1)
            .with(Action.CRASH, 5)
            .with(Action.PROPOSE, 10)
            .with(Action.ANY_TOKEN, 0)
            .withTiming(4_000, 20_000);

    /** A workload with slow disks, so that entries become durable while new coordinators are asking for votes. */
    static final RandomWorkload SLOW_DISKS = DUELS.withBatchSize(4)
            .with(Action.ISOLATE, 0)
            .with(Action.FAIL_DISK, 0)
            .with(Action.CUT, 15)
            .with(Action.CRASH, 0)
            .with(Action.PROPOSE, 80)
            .with(Action.ANY_TOKEN, 0)
            .with(Action.NEW_TOKEN, 8)
            .with(Action.SLOW_DISK, 10)
            .withTiming(3_000, 40_000)
            .with(createNetwork(10_000, 50_000, 60_000));

    /** A workload in which restarted coordinators get their former tokens again. */
    static final RandomWorkload REVIVALS = DUELS.with(Action.SLOW_DISK, 25)
            .with(Action.NEW_TOKEN, 3)
            .with(Action.ANY_TOKEN, 30)
            .with(Action.ISOLATE, 5)
            .with(Action.CUT, 15)
            .with(Action.PROPOSE, 50);

    /** A workload in which coordinators copy entries from nodes that have meanwhile accepted a higher term. */
    static final RandomWorkload LATE_FETCHES = DUELS.withBatchSize(4)
            .with(Action.ISOLATE, 5)
            .with(Action.CUT, 20)
            .with(Action.FAIL_DISK, 0)
            .with(Action.CRASH, 0)
            .with(Action.PROPOSE, 60)
            .with(Action.ANY_TOKEN, 0)
            .with(Action.NEW_TOKEN, 30)
            .withTiming(4_000, 40_000)
            .with(createNetwork(10_000, 150_000, 60_000));

    /**
     * A workload in which the disk of one node is repeatedly restored from older copies, while other nodes miss
     * entries.
     */
    static final RandomWorkload RETURNS = MIXED.with(Action.RETURN_DISK, 10)
            .with(Action.ISOLATE, 15)
            .with(Action.FAIL_DISK, 0)
            .with(Action.CRASH, 2);

    /** All workloads, by their names in scenarios. */
    static final Map<String, RandomWorkload> ALL = new TreeMap<>(Map.of(
            "mixed", MIXED,
            "duels", DUELS,
            "short-messages", SHORT_MESSAGES,
            "slow-disks", SLOW_DISKS,
            "revivals", REVIVALS,
            "late-fetches", LATE_FETCHES,
            "returns", RETURNS));

    /**
     * Returns a network with up to five milliseconds of latency, which loses, duplicates and delays messages.
     *
     * @param doublePpm the number of messages per million that are duplicated
     * @param stragglePpm the number of messages per million that get an extra delay
     * @param stragglerMicros the longest extra delay
     */
    static Network createNetwork(int doublePpm, int stragglePpm, long stragglerMicros) {
        return new Network(
                new Latency.Uniform(200_000, 5_000_000), 10_000, doublePpm, stragglePpm, stragglerMicros * 1_000, true);
    }

    /** Returns a copy of this workload in which the action has the given weight. */
    RandomWorkload with(Action act, int weight) {
        Map<Action, Integer> more = new EnumMap<>(Action.class);
        more.putAll(weights);
        more.put(act, weight);
        return new RandomWorkload(more, maxIntervalMicros, maxFaultMicros, steps, batch, network);
    }

    /** Returns a copy of this workload that uses the given network. */
    RandomWorkload with(Network other) {
        return new RandomWorkload(weights, maxIntervalMicros, maxFaultMicros, steps, batch, other);
    }

    /**
     * Returns a copy of this workload with other time limits.
     *
     * @param gap the longest time between two actions, in microseconds
     * @param lasting the longest duration of a fault, in microseconds
     */
    RandomWorkload withTiming(long gap, long lasting) {
        return new RandomWorkload(weights, gap, lasting, steps, batch, network);
    }

    RandomWorkload withSteps(int count) {
        return new RandomWorkload(weights, maxIntervalMicros, maxFaultMicros, count, batch, network);
    }

    RandomWorkload withBatchSize(int entries) {
        return new RandomWorkload(weights, maxIntervalMicros, maxFaultMicros, steps, entries, network);
    }
}

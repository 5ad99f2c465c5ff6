package dev.regente.sim.sales;

import dev.regente.sim.core.Conditions.Network;
import dev.regente.sim.core.Latency;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A workload for {@link AbstractElection}: a weighted random mix of requests and faults.
 *
 * @param weights the relative frequency of each action; actions without a weight never happen
 * @param gapMicros the longest time between two actions
 * @param lastingMicros the longest duration of a fault
 * @param steps the number of actions
 * @param batch the maximum number of entries per message
 */
record Storm(Map<Act, Integer> weights, long gapMicros, long lastingMicros, int steps, int batch, Network network) {

    /** A request or a fault. */
    enum Act {
        /** A node gets a new highest token. */
        NEW_TOKEN,
        /** A node gets a token at or below the highest, or its holder gets it again. */
        ANY_TOKEN,
        /** A node's token is revoked. */
        END_LEAD,
        /** A client proposes, mostly to a serving node, and sometimes repeats an earlier proposal. */
        PROPOSE,
        /** A client reads. */
        READ,
        /** A serving node is asked to transfer leadership to some node. */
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
        /** The disk of one node, always the same in a run, is restored from an older copy. */
        RETURN_DISK
    }

    /** A mix of all actions except restored disks. */
    static final Storm MIXED = new Storm(
                    new EnumMap<>(Act.class), 20_000, 300_000, 250, 2, network(10_000, 10_000, 1_000_000))
            .with(Act.NEW_TOKEN, 8)
            .with(Act.ANY_TOKEN, 4)
            .with(Act.END_LEAD, 2)
            .with(Act.PROPOSE, 40)
            .with(Act.READ, 5)
            .with(Act.HAND_OFF, 2)
            .with(Act.CRASH, 5)
            .with(Act.ISOLATE, 4)
            .with(Act.CUT, 4)
            .with(Act.SLOW_DISK, 3)
            .with(Act.FAIL_DISK, 1)
            .with(Act.PAUSE, 2);

    /** Tokens change holders every few messages, and processes crash as often. */
    static final Storm DUELS = MIXED.timed(4_000, 30_000)
            .with(Act.NEW_TOKEN, 25)
            .with(Act.ANY_TOKEN, 10)
            .with(Act.PROPOSE, 25)
            .with(Act.CRASH, 15)
            .with(Act.ISOLATE, 10)
            .steps(300);

    /**
     * Coordinators copy old entries one by one, and fail before they write an entry of their own term. This finds bugs
     * in committing entries of older terms.
     */
    static final Storm SHORT_MESSAGES = DUELS.batch(1)
            .with(Act.CRASH, 5)
            .with(Act.PROPOSE, 10)
            .with(Act.ANY_TOKEN, 0)
            .timed(4_000, 20_000);

    /** Entries become durable while other nodes request promises. */
    static final Storm SLOW_DISKS = DUELS.batch(4)
            .with(Act.ISOLATE, 0)
            .with(Act.FAIL_DISK, 0)
            .with(Act.CUT, 15)
            .with(Act.CRASH, 0)
            .with(Act.PROPOSE, 80)
            .with(Act.ANY_TOKEN, 0)
            .with(Act.NEW_TOKEN, 8)
            .with(Act.SLOW_DISK, 10)
            .timed(3_000, 40_000)
            .with(network(10_000, 50_000, 60_000));

    /** Restarted coordinators get their former tokens again. */
    static final Storm REVIVALS = DUELS.with(Act.SLOW_DISK, 25)
            .with(Act.NEW_TOKEN, 3)
            .with(Act.ANY_TOKEN, 30)
            .with(Act.ISOLATE, 5)
            .with(Act.CUT, 15)
            .with(Act.PROPOSE, 50);

    /** Coordinators copy entries from nodes that have promised a higher term in the meantime. */
    static final Storm LATE_FETCHES = DUELS.batch(4)
            .with(Act.ISOLATE, 5)
            .with(Act.CUT, 20)
            .with(Act.FAIL_DISK, 0)
            .with(Act.CRASH, 0)
            .with(Act.PROPOSE, 60)
            .with(Act.ANY_TOKEN, 0)
            .with(Act.NEW_TOKEN, 30)
            .timed(4_000, 40_000)
            .with(network(10_000, 150_000, 60_000));

    /** The disk of one node is repeatedly restored from older copies, while other nodes miss entries. */
    static final Storm RETURNS = MIXED.with(Act.RETURN_DISK, 10)
            .with(Act.ISOLATE, 15)
            .with(Act.FAIL_DISK, 0)
            .with(Act.CRASH, 2);

    /** All storms, by their names in scenarios. */
    static final Map<String, Storm> ALL = new TreeMap<>(Map.of(
            "mixed", MIXED,
            "duels", DUELS,
            "short-messages", SHORT_MESSAGES,
            "slow-disks", SLOW_DISKS,
            "revivals", REVIVALS,
            "late-fetches", LATE_FETCHES,
            "returns", RETURNS));

    /** Returns a network with up to five milliseconds of latency, which loses, duplicates and delays messages. */
    static Network network(int doublePpm, int stragglePpm, long stragglerMicros) {
        return new Network(
                new Latency.Uniform(200_000, 5_000_000), 10_000, doublePpm, stragglePpm, stragglerMicros * 1_000, true);
    }

    Storm with(Act act, int weight) {
        Map<Act, Integer> more = new EnumMap<>(Act.class);
        more.putAll(weights);
        more.put(act, weight);
        return new Storm(more, gapMicros, lastingMicros, steps, batch, network);
    }

    Storm with(Network other) {
        return new Storm(weights, gapMicros, lastingMicros, steps, batch, other);
    }

    Storm timed(long gap, long lasting) {
        return new Storm(weights, gap, lasting, steps, batch, network);
    }

    Storm steps(int count) {
        return new Storm(weights, gapMicros, lastingMicros, count, batch, network);
    }

    Storm batch(int entries) {
        return new Storm(weights, gapMicros, lastingMicros, steps, entries, network);
    }
}

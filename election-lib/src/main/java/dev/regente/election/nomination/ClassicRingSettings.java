package dev.regente.election.nomination;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionSettings;
import java.util.List;

/**
 * The settings of a node in a textbook ring election (safety level {@code classic}). Durations are nanoseconds.
 *
 * @param self this node; if it is not listed in {@code order}, it only follows the leader
 * @param order the nodes in the order in which messages pass them, which must be the same on all nodes
 * @param observers nodes outside the ring that receive the leader's heartbeats
 * @param starts whether this node holds an election when its process starts
 * @param mayLead whether this node competes in elections; if false, it only forwards messages
 * @param hopNanos how long to wait for a successor's acknowledgement before the next successor is tried; if 0, each
 *     message is sent once and is not acknowledged
 * @param successors how many of the following nodes in the ring this node may send to; it tries the nearest first
 * @param hopLimit the number of hops after which a message is dropped; 0 for no limit, as in the original papers
 * @param heartbeatNanos the time between two heartbeats of a leader; 0 for no failure detector
 * @param timeoutNanos how long a leader may be silent before it is suspected; not used without heartbeats
 */
public record ClassicRingSettings(
        NodeId self,
        List<NodeId> order,
        List<NodeId> observers,
        boolean starts,
        boolean mayLead,
        long hopNanos,
        int successors,
        int hopLimit,
        long heartbeatNanos,
        long timeoutNanos) {

    private static final int MAX_LAPS = 8;

    /** Copies the lists, and rejects an empty ring and invalid values. */
    public ClassicRingSettings {
        order = List.copyOf(order);
        observers = List.copyOf(observers);
        if (order.isEmpty() || order.stream().distinct().count() != order.size()) {
            throw new IllegalArgumentException("a ring needs at least one node and no duplicates, but was " + order);
        }
        requireAtLeast("hopNanos", hopNanos, 0);
        requireAtLeast("successors", successors, 1);
        requireAtLeast("hopLimit", hopLimit, 0);
        requireAtLeast("heartbeatNanos", heartbeatNanos, 0);
    }

    private static void requireAtLeast(String name, long value, long least) {
        if (value < least) {
            throw new IllegalArgumentException(name + " of a ring must be at least " + least + ", but is " + value);
        }
    }

    /**
     * Creates the settings for a real cluster. With them, a node detects a failed leader, skips dead successors and
     * limits the hops of a message.
     */
    public static ClassicRingSettings of(ElectionSettings settings) {
        return of(settings, false, settings.timeoutNanos() / 4);
    }

    /** Creates the settings for a real cluster, with the given values of {@code starts} and {@code hopNanos}. */
    public static ClassicRingSettings of(ElectionSettings settings, boolean starts, long hopNanos) {
        Roster roster = settings.roster();
        List<NodeId> order = roster.voters();
        return new ClassicRingSettings(
                settings.self(),
                order,
                roster.ids().stream().filter(id -> !order.contains(id)).toList(),
                starts,
                roster.member(settings.self()).role() == Roster.Role.VOTER,
                hopNanos,
                Math.max(1, order.size() - 1),
                MAX_LAPS * order.size(),
                settings.heartbeatNanos(),
                settings.timeoutNanos());
    }
}

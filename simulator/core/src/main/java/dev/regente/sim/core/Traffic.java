package dev.regente.sim.core;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the messages of each type that were sent, delivered and dropped. */
public final class Traffic {
    private final SortedMap<String, Count> byType = new TreeMap<>();
    private final Map<String, Count> found = new HashMap<>(); // looked up by name, never iterated
    private Count recent;

    Traffic() {}

    /**
     * Returns a new set of counters, all zero, for the same message types. Messages already in transit are still
     * counted in the old set.
     */
    Traffic withZeroCounts() {
        Traffic next = new Traffic();
        byType.keySet().forEach(next::getOrCreateCount);
        return next;
    }

    @SuppressWarnings(
            "ReferenceEquality") // Returns the counters for the given message type, and creates them if the type is
    // new.
    Count getOrCreateCount(String type) {
        if (recent != null && recent.type == type) {
            return recent;
        }
        Count count = found.get(type);
        if (count == null) {
            count = new Count(type);
            found.put(type, count);
            byType.put(type, count);
        }
        recent = count;
        return count;
    }

    /** Returns the counts of the message type with the most deliveries; null if there were no messages. */
    Count findMostDelivered() {
        return byType.values().stream()
                .max(Comparator.comparingLong(Count::delivered))
                .orElse(null);
    }

    /** Returns the counts for each message type, sorted by name. */
    public SortedMap<String, Count> byType() {
        return new TreeMap<>(byType);
    }

    /**
     * The counts of one message type. A message that the network duplicates is sent once and may be delivered twice;
     * one in transit at the end of the run is neither delivered nor dropped.
     */
    public static final class Count {
        final String type;
        long sent;
        long delivered;
        long dropped;

        Count(String type) {
            this.type = type;
        }

        /** Returns how many messages were sent, including those to nodes that are down. */
        public long sent() {
            return sent;
        }

        /** Returns how many messages their receivers handled. */
        public long delivered() {
            return delivered;
        }

        /** Returns how many messages were lost, hit a cut link, or arrived at a node that was down. */
        public long dropped() {
            return dropped;
        }

        @Override
        public String toString() {
            return sent + " sent, " + delivered + " delivered, " + dropped + " dropped";
        }
    }
}

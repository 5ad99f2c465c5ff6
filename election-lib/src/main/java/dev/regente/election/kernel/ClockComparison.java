package dev.regente.election.kernel;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the wall clocks of a cluster's nodes at one moment, from the point of view of one node. The <em>cluster's
 * time</em> is the median of the known clocks, provided that more than half of the clocks are close to that median.
 * Otherwise the cluster's time is unknown, because nobody can tell which clock is right; an example is a cluster of two
 * nodes whose clocks differ.
 *
 * @param self the node that makes the comparison, called "this node" below
 * @param agreed whether the cluster's time is known
 * @param offsets how far each known clock is ahead (negative if behind). The reference is the cluster's time if {@code
 *     agreed} is true, and otherwise this node's clock
 * @param off the nodes whose offset is larger than tolerated
 */
public record ClockComparison(NodeId self, boolean agreed, Map<NodeId, Duration> offsets, Set<NodeId> off) {

    /**
     * The offset of a node's wall clock from this node's wall clock.
     *
     * @param aheadMillis how far it is ahead of this node's clock, negative if it is behind
     * @param errorMillis the largest possible error of {@code aheadMillis}
     */
    public record Reading(long aheadMillis, long errorMillis) {}

    /** Copies {@code offsets} and {@code off}, sorted by node number. */
    public ClockComparison {
        offsets = Collections.unmodifiableMap(new TreeMap<>(offsets));
        off = Collections.unmodifiableSet(new TreeSet<>(off));
    }

    /**
     * Compares the clocks of the peers and of this node.
     *
     * @param tolerance the largest difference that is considered normal
     */
    public static ClockComparison of(NodeId self, Map<NodeId, Reading> peers, Duration tolerance) {
        Map<NodeId, Reading> all = new TreeMap<>(peers);
        all.put(self, new Reading(0, 0));
        List<Long> sorted =
                all.values().stream().map(Reading::aheadMillis).sorted().toList();
        long median = sorted.get((sorted.size() - 1) / 2);
        boolean agreed =
                all.size() > 1 && 2 * findOutliers(all, median, tolerance).size() < all.size();
        long reference = agreed ? median : 0;
        Map<NodeId, Duration> offsets = new TreeMap<>();
        all.forEach((node, clock) -> offsets.put(node, Duration.ofMillis(clock.aheadMillis() - reference)));
        return new ClockComparison(self, agreed, offsets, findOutliers(all, reference, tolerance));
    }

    private static Set<NodeId> findOutliers(Map<NodeId, Reading> clocks, long reference, Duration tolerance) {
        Set<NodeId> outliers = new TreeSet<>();
        clocks.forEach((node, clock) -> {
            if (Math.abs(clock.aheadMillis() - reference) > tolerance.toMillis() + clock.errorMillis()) {
                outliers.add(node);
            }
        });
        return outliers;
    }

    /** Returns how far the clock of this node is ahead of the cluster's time; empty if that is not known. */
    public Optional<Duration> offset() {
        return agreed ? Optional.of(offsets.get(self)) : Optional.empty();
    }

    /**
     * Returns the amount to subtract from this node's clock to correct it. That is {@link #offset} if the offset is
     * known and larger than tolerated, and zero otherwise.
     */
    public Duration correction() {
        return agreed && off.contains(self) ? offsets.get(self) : Duration.ZERO;
    }

    /** Returns a sentence that says which clocks are wrong and by how much; empty if none is known to be wrong. */
    public Optional<String> problem() {
        if (off.isEmpty()) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder();
        for (NodeId node : off) {
            Duration offset = offsets.get(node);
            text.append(text.isEmpty() ? "the wall clock of " : ", and that of ")
                    .append(node)
                    .append(" is ")
                    .append(formatDuration(offset.abs()))
                    .append(offset.isNegative() ? " behind " : " ahead of ")
                    .append(agreed ? "the cluster's time" : "that of " + self);
        }
        return Optional.of(agreed ? text.toString() : text + "; too few clocks are known to say which is right");
    }

    private static String formatDuration(Duration duration) {
        double seconds = duration.toMillis() / 1e3;
        if (seconds < 120) {
            return Math.round(seconds) + " s";
        } else if (seconds < 7_200) {
            return Math.round(seconds / 60) + " min";
        }
        return seconds < 172_800 ? Math.round(seconds / 3_600) + " h" : Math.round(seconds / 86_400) + " days";
    }
}

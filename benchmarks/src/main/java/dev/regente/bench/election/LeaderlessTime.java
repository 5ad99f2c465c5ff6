package dev.regente.bench.election;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Adds up the time in which no node led, from the beginnings and ends of leaderships that nodes report. Thread-safe. */
final class LeaderlessTime {
    /**
     * The result for a period.
     *
     * @param gaps how often the cluster was without a leader
     * @param overlaps whether two nodes led at the same time
     */
    record Total(long nanos, int gaps, boolean overlaps) {}

    private record Change(int node, boolean leads, long nanos) {}

    private final List<Change> changes = new ArrayList<>();

    /** Records a change. Changes of different nodes may be recorded in any order. */
    synchronized void record(int node, boolean leads, long nanos) {
        changes.add(new Change(node, leads, nanos));
    }

    synchronized Total between(long fromNanos, long untilNanos) {
        changes.sort(Comparator.comparingLong(Change::nanos));
        Set<Integer> leaders = new HashSet<>();
        List<Long> gaps = new ArrayList<>();
        boolean overlaps = false;
        long since = fromNanos;
        for (Change change : changes) {
            if (change.nanos() > untilNanos) {
                break;
            }
            boolean isInside = change.nanos() > fromNanos;
            if (isInside && change.leads() && leaders.isEmpty()) {
                gaps.add(change.nanos() - since);
            }
            if (change.leads()) {
                leaders.add(change.node());
            } else if (leaders.remove(change.node()) && isInside) {
                since = change.nanos();
            }
            overlaps |= isInside && leaders.size() > 1;
        }
        if (leaders.isEmpty()) {
            gaps.add(untilNanos - since);
        }
        return new Total(gaps.stream().mapToLong(Long::longValue).sum(), gaps.size(), overlaps);
    }
}

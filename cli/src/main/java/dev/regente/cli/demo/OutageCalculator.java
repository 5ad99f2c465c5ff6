package dev.regente.cli.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Measures outages from the times, in {@link System#nanoTime}, at which sales were acknowledged. A gap is the time
 * between two consecutive acknowledgements.
 *
 * @param answers the acknowledgements, in chronological order
 */
record OutageCalculator(List<Answer> answers) {
    private static final long SECOND = 1_000_000_000L;

    /** An acknowledgement and the node that sent it. */
    record Answer(long atNanos, String node) {}

    /**
     * Returns the length of the outage that an event at the given time caused, such as the kill of a server. The outage
     * is the longest gap that starts at the last acknowledgement before the event, or up to a second after the event.
     * The extra second is needed because answers that were in transit when a process died still arrive. Returns a
     * negative value if there was no acknowledgement before the event or none after it.
     */
    long findOutageAfter(long atNanos) {
        return findLongestGap(atNanos, atNanos + SECOND);
    }

    /** Like {@link #findOutageAfter}, for an event that may have happened up to a second before it was observed. */
    long findOutageAround(long seenNanos) {
        return findLongestGap(seenNanos - SECOND, seenNanos + SECOND);
    }

    private long findLongestGap(long fromNanos, long untilNanos) {
        int after = 0;
        while (after < answers.size() && answers.get(after).atNanos() <= fromNanos) {
            after++;
        }
        long longest = -1;
        for (int i = after; i > 0 && i < answers.size(); i++) {
            if (i > after && answers.get(i - 1).atNanos() > untilNanos) {
                break;
            }
            longest = Math.max(longest, timeSincePrevious(i));
        }
        return longest;
    }

    /** Returns the time between the acknowledgement at index {@code i} and the previous one. */
    private long timeSincePrevious(int i) {
        return answers.get(i).atNanos() - answers.get(i - 1).atNanos();
    }

    /**
     * Returns the time from one coordinator's last acknowledgement to the next coordinator's first acknowledgement.
     * Only a change of coordinator within a second of the given time counts. Unlike {@link #findOutageAfter}, this
     * method ignores gaps in which the coordinator did not change. Returns the longest such time if there are several
     * changes, and a negative value if there is no change.
     */
    long findCoordinatorChangeNear(long nearNanos) {
        long longest = -1;
        for (int i = 1; i < answers.size(); i++) {
            Answer last = answers.get(i - 1);
            Answer first = answers.get(i);
            boolean near = first.atNanos() - nearNanos > -SECOND && last.atNanos() - nearNanos < SECOND;
            if (near && !last.node().equals(first.node())) {
                longest = Math.max(longest, timeSincePrevious(i));
            }
        }
        return longest;
    }

    /**
     * Returns the longest gap in each undisturbed period of two seconds, to compare with the gaps at failures.
     *
     * @param happened the times of disturbing events; the two seconds before and after each event are excluded
     */
    List<Long> findBaselineGaps(long[] happened) {
        List<Long> found = new ArrayList<>();
        long first = answers.stream().mapToLong(Answer::atNanos).min().orElse(0);
        long last = answers.stream().mapToLong(Answer::atNanos).max().orElse(0);
        for (long at = first + SECOND; at + SECOND < last; at += 2 * SECOND) {
            long middle = at;
            if (LongStream.of(happened).noneMatch(event -> Math.abs(event - middle) < 3 * SECOND)) {
                found.add(findOutageAround(middle));
            }
        }
        return found;
    }
}

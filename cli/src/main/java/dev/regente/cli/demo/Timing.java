package dev.regente.cli.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Measures interruptions of the service from the times, in {@link System#nanoTime}, at which sales were acknowledged.
 *
 * @param answers in chronological order
 */
record Timing(List<Answer> answers) {
    private static final long SECOND = 1_000_000_000L;

    /** An acknowledgement and the node that sent it. */
    record Answer(long atNanos, String node) {}

    /**
     * Returns the longest gap between acknowledgements caused by an event at this time. It starts with the last
     * acknowledgement before the event, or with one within a second after it: answers that were in transit when a
     * process died still arrive. Negative if there was no acknowledgement before or none after.
     */
    long gapAfter(long atNanos) {
        return longestGap(atNanos, atNanos + SECOND);
    }

    /** Like {@link #gapAfter}, for an event that may have happened up to a second before it was observed. */
    long gapAround(long seenNanos) {
        return longestGap(seenNanos - SECOND, seenNanos + SECOND);
    }

    private long longestGap(long fromNanos, long untilNanos) {
        int after = 0;
        while (after < answers.size() && answers.get(after).atNanos() <= fromNanos) {
            after++;
        }
        long longest = -1;
        for (int i = after; i > 0 && i < answers.size(); i++) {
            if (i > after && answers.get(i - 1).atNanos() > untilNanos) {
                break;
            }
            longest = Math.max(longest, gapBefore(i));
        }
        return longest;
    }

    /** Returns the time between an acknowledgement and the previous one. */
    private long gapBefore(int i) {
        return answers.get(i).atNanos() - answers.get(i - 1).atNanos();
    }

    /**
     * Returns the time from one coordinator's last acknowledgement to the next coordinator's first, for a change of
     * coordinator within a second of the given time. Unlike {@link #gapAfter}, it excludes unrelated pauses. Returns
     * the longest such time if there are several changes, and a negative value if there is none.
     */
    long changeNear(long nearNanos) {
        long longest = -1;
        for (int i = 1; i < answers.size(); i++) {
            Answer last = answers.get(i - 1);
            Answer first = answers.get(i);
            boolean near = first.atNanos() - nearNanos > -SECOND && last.atNanos() - nearNanos < SECOND;
            if (near && !last.node().equals(first.node())) {
                longest = Math.max(longest, gapBefore(i));
            }
        }
        return longest;
    }

    /**
     * Returns the longest gap in each undisturbed period of two seconds, to compare with the gaps at failures.
     *
     * @param happened times of events; two seconds before and after each count as disturbed
     */
    List<Long> baselineGaps(long[] happened) {
        List<Long> found = new ArrayList<>();
        long first = answers.stream().mapToLong(Answer::atNanos).min().orElse(0);
        long last = answers.stream().mapToLong(Answer::atNanos).max().orElse(0);
        for (long at = first + SECOND; at + SECOND < last; at += 2 * SECOND) {
            long middle = at;
            if (LongStream.of(happened).noneMatch(event -> Math.abs(event - middle) < 3 * SECOND)) {
                found.add(gapAround(middle));
            }
        }
        return found;
    }
}

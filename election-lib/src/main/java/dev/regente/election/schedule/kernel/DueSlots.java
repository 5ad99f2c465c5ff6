package dev.regente.election.schedule.kernel;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Computes with the slots of a schedule, which is a function from a moment to the next slot. */
public record DueSlots(Function<Instant, @Nullable Instant> schedule) {
    /** No more slots than this are counted. */
    public static final int MOST_COUNTED = 10_000;

    /** Two schedules are the same if they have the same next slot after each of these moments, which are spread over four years. */
    private static final int SAMPLES = 200;

    private static final Instant FIRST_SAMPLE = Instant.parse("2001-01-01T00:00:00Z");
    private static final Duration BETWEEN_SAMPLES = Duration.parse("P7DT5H17M11.3S");

    /** Returns the first slot after this moment, or null. */
    public @Nullable Instant next(Instant after) {
        return schedule.apply(after);
    }

    /** Returns the slots after the last one and not after this moment: the newest, in order. */
    List<Instant> newest(Instant last, Instant now, int most) {
        List<Instant> found = new ArrayList<>();
        // a schedule has only a method for the next slot: look back, each time twice as far, until there are enough
        for (Duration back = Duration.ofSeconds(1); ; back = back.multipliedBy(2)) {
            Instant from = now.minus(back);
            boolean all = !from.isAfter(last);
            found.clear();
            Instant slot = next(all ? last : from);
            while (slot != null && !slot.isAfter(now)) {
                found.add(slot);
                slot = next(slot);
            }
            if (all || found.size() >= most) {
                return found.subList(Math.max(0, found.size() - most), found.size());
            }
        }
    }

    /** Counts the slots between these moments, up to {@link #MOST_COUNTED}. */
    public int countBetween(Instant after, Instant before) {
        int count = 0;
        Instant slot = next(after);
        while (count < MOST_COUNTED && slot != null && slot.isBefore(before)) {
            count++;
            slot = next(slot);
        }
        return count;
    }

    /** Returns a positive number by which nodes recognise the schedule. */
    public long fingerprint() {
        long hash = 1;
        Instant moment = FIRST_SAMPLE;
        for (int i = 0; i < SAMPLES; i++) {
            Instant next = next(moment);
            hash = 31 * hash + (next == null ? 0 : next.toEpochMilli());
            moment = moment.plus(BETWEEN_SAMPLES);
        }
        return Math.max(1, hash & Long.MAX_VALUE);
    }
}

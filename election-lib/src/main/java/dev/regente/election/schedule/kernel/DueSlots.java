package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds and counts the {@linkplain Schedule slots} of a schedule.
 *
 * @param schedule returns the first slot after a given time, or null if there is none
 */
public record DueSlots(Function<Instant, @Nullable Instant> schedule) {
    /** The limit at which counting stops. */
    public static final int MAX_COUNTED = 10_000;

    /**
     * The number of times at which {@link #computeFingerprint} samples the schedule, which are spread over four years.
     */
    private static final int SAMPLES = 200;

    private static final Instant FIRST_SAMPLE = Instant.parse("2001-01-01T00:00:00Z");
    private static final Duration BETWEEN_SAMPLES = Duration.parse("P7DT5H17M11.3S");

    /** Returns the first slot that is later than {@code after}, or null. */
    public @Nullable Instant nextSlotAfter(Instant after) {
        return schedule.apply(after);
    }

    /** Returns the newest {@code limit} slots after {@code last} and up to {@code now}, oldest first. */
    List<Instant> findNewest(Instant last, Instant now, int limit) {
        List<Instant> found = new ArrayList<>();
        // A schedule can only be read forwards, so double the window until it holds enough slots.
        for (Duration back = Duration.ofSeconds(1); ; back = back.multipliedBy(2)) {
            Instant from = now.minus(back);
            boolean all = !from.isAfter(last);
            found.clear();
            Instant slot = nextSlotAfter(all ? last : from);
            while (slot != null && !slot.isAfter(now)) {
                found.add(slot);
                slot = nextSlotAfter(slot);
            }
            if (all || found.size() >= limit) {
                return found.subList(Math.max(0, found.size() - limit), found.size());
            }
        }
    }

    /** Counts the slots between the two given times, up to {@link #MAX_COUNTED}. */
    public int countBetween(Instant after, Instant before) {
        int count = 0;
        Instant slot = nextSlotAfter(after);
        while (count < MAX_COUNTED && slot != null && slot.isBefore(before)) {
            count++;
            slot = nextSlotAfter(slot);
        }
        return count;
    }

    /** Returns a positive hash of the schedule, by which nodes detect that their schedules differ. */
    public long computeFingerprint() {
        long hash = 1;
        Instant moment = FIRST_SAMPLE;
        for (int i = 0; i < SAMPLES; i++) {
            Instant next = nextSlotAfter(moment);
            hash = 31 * hash + (next == null ? 0 : next.toEpochMilli());
            moment = moment.plus(BETWEEN_SAMPLES);
        }
        return Math.max(1, hash & Long.MAX_VALUE);
    }
}

package dev.regente.election.spring;

import dev.regente.election.spring.internal.CurrentJobContext;
import java.time.Instant;
import java.util.Optional;

/**
 * Gives a scheduled {@link LeaderOnly} method its <em>slot</em>: the time at which the current run was due, even if it
 * runs late.
 */
public final class CurrentSlot {
    /** The slot that {@link #runAs} has set. */
    private static final ThreadLocal<Instant> GIVEN = new ThreadLocal<>();

    /** A call of a job's method. */
    @FunctionalInterface
    public interface Call<X extends Exception> {
        /** Makes the call. */
        void run() throws X;
    }

    private CurrentSlot() {}

    /**
     * Runs {@code call} while {@link #get} returns {@code slot}. Use it in a test, or to make up for a missed run.
     * The call is not recorded as a scheduled run.
     */
    public static <X extends Exception> void runAs(Instant slot, Call<X> call) throws X {
        Instant outer = CurrentJobContext.slot().orElse(null);
        Instant outerGiven = GIVEN.get();
        CurrentJobContext.setSlot(null);
        GIVEN.set(slot);
        try {
            call.run();
        } finally {
            CurrentJobContext.setSlot(outer);
            GIVEN.set(outerGiven);
        }
    }

    /**
     * Returns the slot of the scheduled {@link LeaderOnly} method that runs on this thread, or the slot given to {@link
     * #runAs}. Returns empty outside both.
     */
    public static Optional<Instant> get() {
        return CurrentJobContext.slot().or(() -> Optional.ofNullable(GIVEN.get()));
    }
}

package dev.regente.election.spring;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives a scheduled {@link LeaderOnly} method its <em>slot</em>: the time at which the current run was due, even if it
 * runs late.
 */
public final class CurrentSlot {
    private static final ThreadLocal<Instant> SLOT = new ThreadLocal<>();
    private static final ThreadLocal<Instant> GIVEN = new ThreadLocal<>();

    /** A call of a job's method. */
    @FunctionalInterface
    public interface Call<X extends Exception> {
        /** Makes the call. */
        void run() throws X;
    }

    private CurrentSlot() {}

    /**
     * Makes a call during which {@link #get} returns this slot, for a test or to make up for a missed run. Nothing is
     * recorded in the store.
     */
    public static <X extends Exception> void runAs(Instant slot, Call<X> call) throws X {
        Instant outer = SLOT.get();
        Instant outerGiven = GIVEN.get();
        SLOT.remove();
        GIVEN.set(slot);
        try {
            call.run();
        } finally {
            SLOT.set(outer);
            GIVEN.set(outerGiven);
        }
    }

    /** Returns the slot of the method that runs on this thread; empty outside of such a method. */
    public static Optional<Instant> get() {
        return Optional.ofNullable(SLOT.get() == null ? GIVEN.get() : SLOT.get());
    }

    /** Sets the slot of this thread; null removes it. */
    static void set(@Nullable Instant slot) {
        if (slot == null) {
            SLOT.remove();
        } else {
            SLOT.set(slot);
        }
    }
}

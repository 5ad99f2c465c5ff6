package dev.regente.election.spring.internal;

import dev.regente.election.schedule.Schedule;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Holds the {@linkplain Schedule slot} and the fencing token of the leader-only method that runs on the current thread.
 */
public final class CurrentJobContext {
    private static final ThreadLocal<Instant> SLOT = new ThreadLocal<>();
    private static final ThreadLocal<Long> TOKEN = new ThreadLocal<>();

    private CurrentJobContext() {}

    /** Returns the slot, or empty if the current call is not a scheduled run. */
    public static Optional<Instant> slot() {
        return Optional.ofNullable(SLOT.get());
    }

    /** Sets the slot; null removes it. */
    public static void setSlot(@Nullable Instant slot) {
        if (slot == null) {
            SLOT.remove();
        } else {
            SLOT.set(slot);
        }
    }

    /** Returns the token, or empty if there is none. */
    public static OptionalLong token() {
        Long token = TOKEN.get();
        return token == null ? OptionalLong.empty() : OptionalLong.of(token);
    }

    /** Sets the token, and returns the previous one. The value 0 means that there is no token. */
    public static long swapToken(long token) {
        long previous = token().orElse(0);
        if (token == 0) {
            TOKEN.remove();
        } else {
            TOKEN.set(token);
        }
        return previous;
    }
}

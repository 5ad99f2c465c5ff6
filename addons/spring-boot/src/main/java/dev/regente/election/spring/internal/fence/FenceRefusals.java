package dev.regente.election.spring.internal.fence;

import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.StaleTokenException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognises the refusals of a fence, and counts those of each thread, which shows when code has caught one. */
public final class FenceRefusals {
    private static final int MAX_CAUSES = 20;
    private static final ThreadLocal<Long> COUNT = ThreadLocal.withInitial(() -> 0L);

    private FenceRefusals() {}

    /** Returns whether the object is a refusal, or an exception that one has caused. */
    public static boolean isFencingRefusal(@Nullable Object failure) {
        return failure instanceof Throwable thrown
                && Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .anyMatch(cause -> cause instanceof NotLeaderException || cause instanceof StaleTokenException);
    }

    public static long countOnThisThread() {
        return COUNT.get();
    }

    static void countIfRefusal(RuntimeException failure) {
        if (isFencingRefusal(failure)) {
            COUNT.set(COUNT.get() + 1);
        }
    }
}

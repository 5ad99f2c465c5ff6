package dev.regente.support;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Waits until a condition holds, in tests over real sockets and processes. The limit of five minutes only ends a test that hangs. An
 * exception of the condition fails the test at once.
 */
public final class Await {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private Await() {}

    /** A condition to wait for. */
    @FunctionalInterface
    public interface Condition {
        /** Returns whether it holds now. */
        boolean holds() throws Exception;
    }

    /** Waits until the condition holds. */
    public static void await(Condition condition) {
        await("the condition holds", condition);
    }

    /** Waits until the condition holds; {@code what} says it in words. */
    public static void await(String what, Condition condition) {
        await(condition, () -> what);
    }

    /** Waits until the condition holds; after the limit, fails with the {@code description} of that moment. */
    public static void await(Condition condition, Supplier<?> description) {
        long start = System.nanoTime();
        try {
            while (!condition.holds()) {
                long waited = System.nanoTime() - start;
                if (waited > LIMIT.toNanos()) {
                    throw new AssertionError(
                            "still waiting after " + LIMIT.toMinutes() + " minutes: " + description.get());
                }
                // a long wait asks less often, because a condition may start a process or a query
                Thread.sleep(Math.min(250, 2 + TimeUnit.NANOSECONDS.toMillis(waited) / 20));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting: " + description.get(), e);
        } catch (Exception e) {
            throw new AssertionError("the condition threw an exception: " + description.get(), e);
        }
    }
}

package dev.regente.support;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Waits until a condition holds, in tests over real sockets and processes. The time limit of five minutes is
 * deliberately generous: it only serves to end a test that hangs. An exception thrown by the condition fails the test
 * at once.
 */
public final class Await {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private static final List<Supplier<?>> REPORTS = new CopyOnWriteArrayList<>();

    private Await() {}

    /**
     * Adds a report, such as the state of each node, to the message of every wait that fails in this JVM.
     *
     * @return an action that removes the report
     */
    public static Runnable reportOnFailure(Supplier<?> report) {
        REPORTS.add(report);
        return () -> REPORTS.remove(report);
    }

    private static AssertionError createAssertionError(String problem, Supplier<?> description, Exception cause) {
        StringBuilder message = new StringBuilder(problem + ": " + description.get());
        REPORTS.forEach(report -> message.append('\n').append(report.get()));
        return new AssertionError(message.toString(), cause);
    }

    /** A condition to wait for. */
    @FunctionalInterface
    public interface Condition {
        /** Returns whether the condition holds now. */
        boolean holds() throws Exception;
    }

    /** Waits until the condition holds. */
    public static void await(Condition condition) {
        await("the condition holds", condition);
    }

    /** Waits until the condition holds; {@code what} describes it in the failure message. */
    public static void await(String what, Condition condition) {
        await(condition, () -> what);
    }

    /** Waits until the condition holds; on a timeout, fails with the current value of {@code description}. */
    public static void await(Condition condition, Supplier<?> description) {
        long start = System.nanoTime();
        try {
            while (!condition.holds()) {
                long waited = System.nanoTime() - start;
                if (waited > LIMIT.toNanos()) {
                    throw createAssertionError(
                            "still waiting after " + LIMIT.toMinutes() + " minutes", description, null);
                }
                // Poll less often as the wait grows, because checking a condition may start a process or a query.
                Thread.sleep(Math.min(250, 2 + TimeUnit.NANOSECONDS.toMillis(waited) / 20));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw createAssertionError("interrupted while waiting", description, e);
        } catch (Exception e) {
            throw createAssertionError("the condition threw an exception", description, e);
        }
    }
}

package dev.regente.sim.jvm;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.scenario.Units;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A watchdog that limits how long a {@linkplain Kernel kernel} may take to handle one event, so that an endless loop
 * does not block the caller for ever. The limit never changes the result of a run; it can only abort the run.
 *
 * <p>Java cannot stop a thread, so after a timeout the kernel's thread keeps running. It is a daemon thread, so that it
 * does not prevent the JVM from exiting.
 *
 * <p>The limit is 30 seconds by default. The system property {@code regente.handler} overrides it, and 0 disables it.
 * Time during which the machine sleeps, or a debugger or the garbage collector suspends the JVM, does not count.
 */
public final class HandlerWatchdog {
    private final Queue<HandlerCall> calls = new ConcurrentLinkedQueue<>();
    // For each thread: the number of the event that it was last seen handling, and for how many seconds it has been
    // handling that event.
    private final Map<HandlerCall, long[]> seen = new HashMap<>();
    private final long maxSeconds;

    private HandlerWatchdog(long maxSeconds) {
        this.maxSeconds = maxSeconds;
    }

    /** Thrown if a kernel does not finish handling an event within the time limit. It has the stack of that kernel. */
    public static final class HandlerTimeoutException extends RuntimeException {
        HandlerTimeoutException(String message) {
            super(message);
        }
    }

    /**
     * Runs the work on another thread and waits for its result, while watching all kernels that the work executes.
     *
     * @throws HandlerTimeoutException if a kernel exceeds the time limit; the message names the kernel, the event and the source line
     * @throws Exception if the work throws it
     */
    public static <T> T callWithTimeLimit(Callable<T> work) throws Exception {
        long maxNanos = Units.parseNanos(System.getProperty("regente.handler", "30s"));
        return maxNanos == 0
                ? work.call()
                : new HandlerWatchdog(Math.max(1, TimeUnit.NANOSECONDS.toSeconds(maxNanos))).runWithWatchdog(work);
    }

    /** Like {@link #callWithTimeLimit}, for work that throws no checked exception. */
    public static <T> T callUncheckedWithTimeLimit(Supplier<T> work) {
        try {
            return callWithTimeLimit(work::get);
        } catch (RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while kernels ran", e);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private <T> T runWithWatchdog(Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(() -> {
            HandlerCall.registerWatcher(calls::add);
            return work.call();
        });
        Thread thread = new Thread(task, "kernels");
        thread.setDaemon(true);
        thread.start();
        while (true) {
            try {
                return task.get(1, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                calls.forEach(this::checkTimeout);
            } catch (InterruptedException e) {
                thread.interrupt();
                throw e;
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (Exception) e.getCause();
            }
        }
    }

    private void checkTimeout(HandlerCall call) {
        Supplier<String> event = call.currentEvent();
        long number = call.eventCount();
        long[] before = seen.computeIfAbsent(call, first -> new long[2]);
        if (event == null || before[0] != number) {
            before[0] = number;
            before[1] = 0;
        } else if (++before[1] >= maxSeconds) {
            StackTraceElement[] trace = call.thread().getStackTrace();
            String line = KernelStackFrames.findUserFrame(trace)
                    .orElseGet(() -> trace.length == 0 ? "" : KernelStackFrames.formatFrame(trace[0]));
            HandlerTimeoutException timeout = new HandlerTimeoutException("a kernel did not return within " + maxSeconds
                    + " s, and there is no result: " + event.get() + call.runDescription() + "; it is at " + line);
            timeout.setStackTrace(trace);
            throw timeout;
        }
    }
}

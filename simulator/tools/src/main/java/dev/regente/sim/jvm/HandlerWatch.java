package dev.regente.sim.jvm;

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
 * A watchdog that limits how long a kernel may take to handle one event, so that an endless loop does not block the
 * caller for ever. Kernels run on a daemon thread, because Java cannot stop a thread: after a timeout, it keeps running
 * until the JVM exits. The limit never changes the result of a run; it can only abort the run.
 *
 * <p>The limit is 30 s, or the system property {@code regente.handler}; 0 for none. It counts only seconds in which
 * this program runs, not those in which the machine sleeps, a debugger suspends the program or the garbage collector
 * stops it.
 */
public final class HandlerWatch {
    private final Queue<HandlerCall> calls = new ConcurrentLinkedQueue<>();
    private final Map<HandlerCall, long[]> seen = new HashMap<>(); // the number of the event, and its age in seconds
    private final long maxSeconds;

    private HandlerWatch(long maxSeconds) {
        this.maxSeconds = maxSeconds;
    }

    /** Thrown if a kernel does not return. */
    public static final class NoReturn extends RuntimeException {
        NoReturn(String message) {
            super(message);
        }
    }

    /**
     * Runs work that uses kernels on another thread, and waits for it.
     *
     * @throws NoReturn if a kernel does not return; the message names it, the event and the line
     * @throws Exception if the work throws it
     */
    public static <T> T call(Callable<T> work) throws Exception {
        long maxNanos = Units.nanos(System.getProperty("regente.handler", "30s"));
        return maxNanos == 0
                ? work.call()
                : new HandlerWatch(Math.max(1, TimeUnit.NANOSECONDS.toSeconds(maxNanos))).runGuarded(work);
    }

    /** Runs work that throws no checked exception. */
    public static <T> T get(Supplier<T> work) {
        try {
            return call(work::get);
        } catch (RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while kernels ran", e);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private <T> T runGuarded(Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(() -> {
            HandlerCall.watchWith(calls::add);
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
        Supplier<String> event = call.event();
        long number = call.number();
        long[] before = seen.computeIfAbsent(call, first -> new long[2]);
        if (event == null || before[0] != number) {
            before[0] = number;
            before[1] = 0;
        } else if (++before[1] >= maxSeconds) {
            StackTraceElement[] trace = call.thread().getStackTrace();
            String line = KernelLine.in(trace).orElseGet(() -> trace.length == 0 ? "" : KernelLine.text(trace[0]));
            throw new NoReturn("a kernel did not return within " + maxSeconds + " s, and there is no result: "
                    + event.get() + call.run() + "; it is at " + line);
        }
    }
}

package dev.regente.election;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The stop flag and the stop hooks of one run of a {@link LeaderTask}. Thread-safe. */
final class StopSignal {
    private final Deque<AutoCloseable> hooks = new ArrayDeque<>();
    private boolean isRequested;

    synchronized boolean isRequested() {
        return isRequested;
    }

    /** Sets the flag. Allocates no memory. */
    synchronized void request() {
        isRequested = true;
    }

    /** Adds a hook, or returns false if the stop has been requested already. */
    synchronized boolean add(AutoCloseable hook) {
        return !isRequested && hooks.add(hook);
    }

    synchronized void remove(AutoCloseable hook) {
        hooks.removeLastOccurrence(hook);
    }

    synchronized boolean hasHooks() {
        return !hooks.isEmpty();
    }

    private synchronized @Nullable AutoCloseable pollNewest() {
        return hooks.pollLast();
    }

    /** Runs all hooks, the newest first, and then throws their first error, or else their first exception. */
    void runHooks() throws Exception {
        Exception first = null;
        Error firstError = null;
        for (AutoCloseable hook = pollNewest(); hook != null; hook = pollNewest()) {
            try {
                hook.close();
            } catch (Exception e) {
                first = first == null ? e : first;
            } catch (Error e) {
                firstError = firstError == null ? e : firstError;
            }
        }
        if (firstError != null) {
            throw firstError;
        }
        if (first != null) {
            throw first;
        }
    }
}

package dev.regente.election.runtime;

import dev.regente.election.platform.Log;
import dev.regente.election.platform.SupervisedThread;
import dev.regente.election.platform.Threads;
import java.util.concurrent.locks.LockSupport;

/**
 * Shuts a node down, either gracefully, or after a broken invariant, or after a failure such as an {@code
 * OutOfMemoryError}. Used on the event loop only. Any method may itself run out of memory; calling it again then
 * continues its work.
 */
final class NodeShutdown {
    private static final Log LOG = Log.of(NodeShutdown.class);

    /**
     * A failed node is closed and restarted only after {@link #MEMORY_PROBES} test allocations of this size have
     * succeeded in a row.
     */
    private static final int MEMORY_PROBE_BYTES = 512 * 1024;

    private static final int MEMORY_PROBES = 10;
    private static final long MEMORY_PROBE_NANOS = 10_000_000L;
    /** How long a shutdown waits for the leadership to be released in the lease store. */
    private static final long STORE_MILLIS = 2_000;

    private final String logName;
    private final NodeLoop.Owner owner;
    private final RunningNode node;
    private final Runnable onEnded;

    /** Why the node has stopped by itself, or null. */
    private String reason;

    private boolean isReported;
    /** The error that ended this node, after which it may be restarted; null if there was none. */
    private Throwable failure;

    private boolean hasWarnedOfDisk;

    /** @param onEnded called when the node's files are closed */
    NodeShutdown(String logName, NodeLoop.Owner owner, RunningNode node, Runnable onEnded) {
        this.logName = logName;
        this.owner = owner;
        this.node = node;
        this.onEnded = onEnded;
    }

    /** Stops the node permanently, because an invariant is broken or a limit is exceeded. */
    void stop(String why) {
        if (node.isRunning()) {
            // Set the reason first, because the calls below may call this method again.
            reason = why;
            node.stop();
            reportStopOnce();
            closeAll();
        }
    }

    /**
     * Closes the connections gracefully, and then stops the disk thread, the lease store's thread and the event loop.
     */
    void closeAll() {
        node.mesh.close(() -> {
            node.disk.stop();
            node.store.stop();
            node.loop.stop();
        });
    }

    /**
     * Ends the node abruptly after an unexpected error, as if the process had crashed, because the error may have left
     * the node's state inconsistent.
     */
    void handleFailure(Throwable e) {
        // Begin with the steps that need no memory.
        owner.endLeadershipNow();
        if (node.isRunning()) {
            node.events.shutDown();
            failure = e;
        }
        requireFreeMemory();
        if (failure != null && reason == null) {
            reason = "it has failed: " + failure;
        }
        reportStopOnce();
        node.mesh.abandon();
        node.disk.abandon();
        node.store.abandon();
    }

    private void reportStopOnce() {
        if (reason != null && !isReported) {
            owner.onStopped(reason, failure != null);
            SupervisedThread.logSafely(() -> LOG.error("{} stops: {}", logName, reason, failure));
            isReported = true;
        }
    }

    /**
     * Checks that memory is available again: throws {@code OutOfMemoryError} unless ten test allocations in a row
     * succeed. The shutdown must not run code that needs memory before this check passes, because a class whose
     * initialization fails for lack of memory can never be used again.
     */
    private void requireFreeMemory() {
        for (int i = 0; i < MEMORY_PROBES; i++) {
            // The array is passed as an argument, so that the compiler cannot remove the allocation.
            LockSupport.parkNanos(new byte[MEMORY_PROBE_BYTES], MEMORY_PROBE_NANOS);
        }
    }

    /** Completes the shutdown after the event loop has ended: closes the node's files and notifies the node's owner. */
    void finishShutdown() {
        if (failure == null) {
            awaitLeaseStore();
        }
        if (awaitDisk(failure == null)) {
            owner.closeStores();
        } else {
            Threads.runInBackground("regente-" + node.self + "-unlock", () -> {
                awaitDisk(false);
                owner.closeStores();
            });
        }
        onEnded.run();
        owner.onEnded(failure != null);
    }

    /**
     * Waits briefly until the leadership is released in the lease store. If that takes too long, the other nodes must
     * wait until the lease expires.
     */
    private void awaitLeaseStore() {
        try {
            if (!node.store.awaitStop(STORE_MILLIS)) {
                node.store.abandon();
                LOG.warn(
                        "{}: the lease store did not answer during the shutdown. The next leader may have to wait"
                                + " until the lease expires",
                        logName);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for the disk thread to end, and returns true when it has. If a write hangs and the caller {@code
     * mayGiveUp}, returns false after a time limit; the data directory must then stay locked.
     */
    private boolean awaitDisk(boolean mayGiveUp) {
        while (true) {
            try {
                if (node.disk.awaitStop(Threads.LIMIT_MILLIS)) {
                    return true;
                }
                if (!hasWarnedOfDisk) {
                    hasWarnedOfDisk = true;
                    LOG.warn(
                            "{}: a disk write has not finished within {} ms. The data directory stays locked until "
                                    + "the write finishes or this process exits",
                            logName,
                            Threads.LIMIT_MILLIS);
                }
                if (mayGiveUp) {
                    return false;
                }
            } catch (InterruptedException e) {
                // Keep waiting, because no other thread can close the files.
            }
        }
    }
}

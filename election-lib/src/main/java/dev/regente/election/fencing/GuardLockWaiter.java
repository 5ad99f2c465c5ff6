package dev.regente.election.fencing;

import dev.regente.election.platform.NanoClock;
import java.io.IOException;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Limits and reports one thread's wait for the locks of a {@link FileGuard}. The thread polls the locks instead of
 * blocking, so that it can log warnings and time out.
 */
final class GuardLockWaiter {
    static final long PAUSE_MILLIS = 5;

    private static final long FIRST_WARNING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path file;
    private final long longestNanos;
    private final Consumer<String> warnings;
    private final long startNanos = NanoClock.nanos();
    private long warningNanos = FIRST_WARNING_NANOS;

    GuardLockWaiter(Path file, long longestNanos, Consumer<String> warnings) {
        this.file = file;
        this.longestNanos = longestNanos;
        this.warnings = warnings;
    }

    /**
     * Throws if the wait has timed out. Warns after 1 s, 10 s, 100 s and so on.
     *
     * @param owner a description of the holder of the lock, for messages
     */
    void warnOrTimeOut(String owner) throws IOException {
        long waited = NanoClock.nanos() - startNanos;
        if (waited >= longestNanos) {
            throw new IOException(owner + " still holds the guard after " + toWholeSeconds(waited) + " s, so this call"
                    + " has stopped waiting for the lock");
        }
        if (waited >= warningNanos) {
            warningNanos *= 10;
            warnings.accept("waiting for the guard " + file + " for " + toWholeSeconds(waited) + " s: " + owner
                    + " still holds it. If that holder is paused or hangs, resume or stop it");
        }
    }

    /** Calls {@link #warnOrTimeOut}, and then sleeps briefly before the next attempt. */
    void pauseBeforeRetry(String owner) throws IOException {
        warnOrTimeOut(owner);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        throwIfInterrupted();
    }

    /** Throws if the thread is interrupted, so that it starts no work under the guard. */
    static void throwIfInterrupted() throws FileLockInterruptionException {
        if (Thread.currentThread().isInterrupted()) {
            throw new FileLockInterruptionException();
        }
    }

    private static long toWholeSeconds(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos);
    }
}

package dev.regente.election.fencing;

import dev.regente.election.platform.AtomicFiles;
import dev.regente.election.platform.Durations;
import dev.regente.election.platform.JvmLock;
import dev.regente.election.platform.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Guards files that several processes of one machine write, by refusing work under an outdated fencing token. The guard
 * keeps the largest token in a <em>token file</em>. Operating-system locks on that file and on a lock file (the same
 * name plus {@code .lock}) let only one process at a time into {@link #call}. Two copies of the largest token are
 * durable before the work starts, so that neither a crash, nor a partial write, nor one damaged copy can bring back an
 * older token.
 *
 * <p>The operating system releases the locks when the process ends, for whatever reason. A process that is paused
 * inside its work blocks all others until it continues or is killed. Waiting callers log a warning after a second, and
 * {@link #waitAtMost} limits their wait. On a network file system the guard is only as reliable as the locks of that
 * system. Work that needs two guards must take them in the same order everywhere; otherwise two processes may wait for
 * each other for ever.
 *
 * <p>If neither copy of the token can be read, the guard refuses everything rather than start again at 0. On Linux,
 * {@code lslocks} names the process that holds the locks.
 */
public final class FileGuard implements FencingGuard {
    private static final Log LOG = Log.of(FileGuard.class);

    private final Path file;
    private final Path lockFile;
    private final JvmLock jvm;
    private final long longestWaitNanos;

    private FileGuard(FileGuard other, long longestWaitNanos) {
        this.file = other.file;
        this.lockFile = other.lockFile;
        this.jvm = other.jvm;
        this.longestWaitNanos = longestWaitNanos;
    }

    private FileGuard(Path named) throws IOException {
        // Two names of one file must lead to the same guard.
        this.file = Files.exists(named) ? named.toRealPath() : named;
        this.lockFile = named.resolveSibling(named.getFileName() + ".lock");
        this.jvm = JvmLock.of(file);
        this.longestWaitNanos = Long.MAX_VALUE;
    }

    /**
     * Opens the guard with this token file. Creates the file if it does not exist; the guard has then seen no token.
     *
     * @param file the token file, preferably on the file system of the guarded files. Only guards may write to it and
     *     to {@code FILE.lock}
     * @throws UncheckedIOException if the file can be neither read nor created, or is damaged
     */
    public static FileGuard open(Path file) {
        Path absolute = file.toAbsolutePath();
        if (absolute.getParent() == null) {
            throw new IllegalArgumentException(file + " is not the name of a file");
        }
        try {
            AtomicFiles.createDirectories(absolute.getParent());
            FileGuard guard = new FileGuard(absolute.getParent().toRealPath().resolve(absolute.getFileName()));
            if (Files.exists(guard.file)) {
                GuardLock.readHighestToken(guard.jvm, guard.file); // throws if it is damaged
            } else if (!guard.jvm.isHeldByCurrentThread()) {
                guard.createTokenFile();
            }
            return guard;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the guard's file " + absolute + " cannot be opened: " + describeFailure(e), e);
        }
    }

    /**
     * Returns a guard of the same file whose callers wait at most {@code longest} for the work of other threads or
     * processes. A caller whose time runs out gets an {@link UncheckedIOException}, and its work is not started. By
     * default there is no limit.
     *
     * @param longest the longest wait, which must be greater than 0 and at most an hour
     */
    public FileGuard waitAtMost(Duration longest) {
        Durations.checkSettingRange(longest, "longest wait");
        return new FileGuard(this, longest.toNanos());
    }

    private void createTokenFile() throws IOException {
        GuardLock lock = GuardLock.acquire(jvm, lockFile, new GuardLockWaiter(file, longestWaitNanos, LOG::warn));
        try {
            if (Files.exists(file)) {
                return; // another process was faster
            }
            Path fresh = file.resolveSibling(file.getFileName() + ".new");
            try (FileChannel record = FileChannel.open(
                    fresh, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
                TokenFile.write(record, 0);
            }
            AtomicFiles.replace(fresh, file);
        } finally {
            lock.close();
        }
    }

    @Override
    public <T extends @Nullable Object, X extends Exception> T call(long token, Work<T, X> work) throws X {
        TokenValidation.check(token);
        if (jvm.isHeldByCurrentThread()) {
            return callNested(token, work);
        }
        GuardLock lock = lockAndAcceptToken(token);
        try {
            return work.run();
        } finally {
            lock.close();
        }
    }

    private <T extends @Nullable Object, X extends Exception> T callNested(long token, Work<T, X> work) throws X {
        long outerToken = jvm.publishedValue();
        if (token < outerToken) {
            throw new StaleTokenException(file.toString(), token, outerToken);
        } else if (token > outerToken) {
            throw TokenValidation.createNestedCallError(outerToken, token);
        }
        return work.run();
    }

    /** Takes all locks, checks that the token is not stale, and stores it if it is the largest so far. */
    private GuardLock lockAndAcceptToken(long token) {
        GuardLock lock = null;
        boolean admitted = false;
        try {
            GuardLockWaiter wait = new GuardLockWaiter(file, longestWaitNanos, LOG::warn);
            lock = GuardLock.acquire(jvm, lockFile, wait);
            while (!lock.tryLockAndAcceptToken(file, token)) {
                // This thread holds the lock file, but another process still locks the token file. That happens if the
                // lock file was deleted while that process held it. Wait for that process.
                wait.pauseBeforeRetry(GuardLock.OTHER_PROCESS);
            }
            admitted = true;
            return lock;
        } catch (IOException e) {
            throw new UncheckedIOException("the guard's file " + file + " cannot be used: " + describeFailure(e), e);
        } finally {
            if (lock != null && !admitted) {
                lock.close();
            }
        }
    }

    private static String describeFailure(IOException e) {
        if (e instanceof FileLockInterruptionException || e instanceof ClosedByInterruptException) {
            return "the thread was interrupted";
        }
        return e instanceof NoSuchFileException
                ? "it is missing"
                : e.getMessage() == null ? e.toString() : e.getMessage();
    }

    @Override
    public long highest() {
        try {
            return GuardLock.readHighestToken(jvm, file);
        } catch (IOException e) {
            throw new UncheckedIOException("the guard's file " + file + " cannot be read: " + describeFailure(e), e);
        }
    }
}

package dev.regente.election.fencing;

import dev.regente.election.platform.AtomicFiles;
import dev.regente.election.platform.FileBytes;
import dev.regente.election.platform.JvmLock;
import dev.regente.election.platform.ProcessLock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * The three locks that a thread holds while it is inside a {@link FileGuard}. The first, a {@link JvmLock}, excludes
 * other threads of this JVM. The second is on a separate lock file.
 * The third is on the token file (which holds the largest fencing token seen), and still excludes other processes if
 * somebody deletes the lock file.
 *
 * <p>While this process has locked the token file, it must not open and close that file again, because closing it would
 * release the lock. So the file is opened only under the monitor of the {@link JvmLock}, which also caches the token;
 * other threads read the cached token instead of the file.
 */
final class GuardLock {
    static final String OTHER_PROCESS = "another process";

    private final JvmLock jvm;
    private @Nullable FileChannel lockFile;
    private @Nullable FileChannel tokenFile;

    private GuardLock(JvmLock jvm) {
        this.jvm = jvm;
    }

    /**
     * Acquires the first two locks, the {@link JvmLock} and the lock on {@code lockFile}, and waits for them if
     * necessary.
     */
    static GuardLock acquire(JvmLock jvm, Path lockFile, GuardLockWaiter wait) throws IOException {
        GuardLockWaiter.throwIfInterrupted();
        try {
            while (!jvm.tryLock(GuardLockWaiter.PAUSE_MILLIS)) {
                wait.warnOrTimeOut("another thread of this process");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FileLockInterruptionException();
        }
        GuardLock lock = new GuardLock(jvm);
        boolean isAcquired = false;
        try {
            lock.lockFile = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            while (!ProcessLock.tryLock(lock.lockFile)) {
                wait.pauseBeforeRetry(OTHER_PROCESS);
            }
            isAcquired = true;
            return lock;
        } finally {
            if (!isAcquired) {
                lock.close();
            }
        }
    }

    /**
     * Locks the token file, and writes the token into it if it is the largest so far.
     *
     * @return false if another process has locked the token file
     * @throws StaleTokenException if the file contains a larger token
     */
    boolean tryLockAndAcceptToken(Path file, long token) throws IOException {
        synchronized (jvm.monitor()) {
            tokenFile = ProcessLock.tryOpen(
                    file, ProcessLock.Range.BEYOND_DATA, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (tokenFile == null) {
                return false;
            }
            TokenFile.Copies seen = TokenFile.read(tokenFile);
            if (token < seen.highest()) {
                throw new StaleTokenException(file.toString(), token, seen.highest());
            }
            if (seen.highest() == 0) {
                // Sync here and not when the file is created, because its creator may have crashed before that.
                AtomicFiles.makePathDurable(file.getParent());
            }
            // If the copies differ, a write was interrupted: repeat it before anything depends on it.
            if (token > seen.highest() || !seen.agree()) {
                TokenFile.write(tokenFile, token);
            }
            jvm.publishValue(token);
            return true;
        }
    }

    /** Returns the largest token in the token file, even while the file is locked. */
    static long readHighestToken(JvmLock jvm, Path file) throws IOException {
        synchronized (jvm.monitor()) {
            long heldToken = jvm.publishedValue();
            return heldToken >= 0 ? heldToken : TokenFile.read(file).highest();
        }
    }

    /** Releases all locks. */
    public void close() {
        FileBytes.close(tokenFile);
        FileBytes.close(lockFile);
        jvm.unlock();
    }
}

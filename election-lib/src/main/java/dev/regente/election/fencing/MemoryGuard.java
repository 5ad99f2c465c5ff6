package dev.regente.election.fencing;

import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Guards an object of this process, such as the state of a server, by refusing work under an outdated fencing token.
 * Calls with the same token run concurrently; a call with a larger token waits until they have ended. The guard forgets
 * its tokens when the process ends: use it only for a resource that is lost then too, or as a fast first check before
 * another guard.
 */
public final class MemoryGuard implements FencingGuard {
    /** The lock is fair, so that a steady stream of the old leader's work cannot starve the new leader. */
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);

    /**
     * Lets one thread at a time ask for the write lock, and only if its token is still larger than {@code highest}.
     * Otherwise a second thread with the same new token would also ask for the write lock, and would have to wait until
     * the first thread's work has ended.
     */
    private final ReentrantLock raising = new ReentrantLock();

    private final String resource;
    private volatile long highest;

    /** Creates a guard that has seen no token. */
    public MemoryGuard() {
        this("this guard");
    }

    /**
     * Creates a guard that has seen no token.
     *
     * @param resource the name of the guarded resource, for messages
     */
    public MemoryGuard(String resource) {
        this.resource = resource;
    }

    @Override
    public <T extends @Nullable Object, X extends Exception> T call(long token, Work<T, X> work) throws X {
        TokenValidation.check(token);
        if (lock.getReadHoldCount() > 0 && token > highest) {
            throw TokenValidation.createNestedCallError(highest, token);
        }
        raiseHighest(token);
        lock.readLock().lock();
        try {
            // From here on no larger token can be recorded.
            throwIfStale(token);
            return work.run();
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Records the token if it is the largest so far, after all work under smaller tokens has ended. */
    private void raiseHighest(long token) {
        if (token <= highest) {
            return;
        }
        raising.lock();
        try {
            if (token > highest) {
                lock.writeLock().lock();
                try {
                    highest = token;
                } finally {
                    lock.writeLock().unlock();
                }
            }
        } finally {
            raising.unlock();
        }
    }

    private void throwIfStale(long token) {
        if (token < highest) {
            throw new StaleTokenException(resource, token, highest);
        }
    }

    @Override
    public long highest() {
        return highest;
    }
}

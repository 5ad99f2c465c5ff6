package dev.regente.election.fencing;

import org.jspecify.annotations.Nullable;

/**
 * Protects a resource from former leaders: runs work under a fencing token, and refuses any token that is smaller than
 * the largest token it has seen. Thread-safe.
 *
 * <p>While work runs, a caller with a larger token waits. So the check and the work are atomic: an older leader does
 * nothing after the token of a newer leader was accepted. Work that never ends keeps the next leader out, so keep it
 * short: it should not wait for the network, a user or a device.
 *
 * <p>Every writer of the protected resource must go through a guard; writes that bypass it are not protected.
 */
public interface FencingGuard {

    /** Work with a result. */
    @FunctionalInterface
    interface Work<T extends @Nullable Object, X extends Exception> {
        /** Does the work. */
        T run() throws X;
    }

    /** Work without a result. */
    @FunctionalInterface
    interface Action<X extends Exception> {
        /** Does the work. */
        void run() throws X;
    }

    /**
     * Checks the token, runs the work and returns its result. The guard remembers the token even if the work fails. The
     * work may call this method again with the same token.
     *
     * @param token the fencing token of the leadership, 1 or more
     * @throws StaleTokenException if a larger token was seen; the work was not started
     * @throws IllegalStateException if this thread is already running work of this guard under a smaller token
     * @throws java.io.UncheckedIOException if the guard cannot read or write its own record; the work was not started
     */
    <T extends @Nullable Object, X extends Exception> T call(long token, Work<T, X> work) throws X;

    /** Does the same as {@link #call}, for work without a result. */
    default <X extends Exception> void run(long token, Action<X> work) throws X {
        this.<Void, X>call(token, () -> {
            work.run();
            return null;
        });
    }

    /**
     * Records a token, so that the tokens of older leaders are refused from now on. A new leader calls this before it
     * reads the data for its work: then all writes of older leaders are done and visible, and no others follow.
     *
     * @throws StaleTokenException if a larger token was seen
     */
    default void seal(long token) {
        run(token, () -> {});
    }

    /** Returns the largest token seen so far, or 0 if there was none. */
    long highest();
}

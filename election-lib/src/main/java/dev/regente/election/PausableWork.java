package dev.regente.election;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Work that a framework runs on the leader, on threads of its own; see {@link ElectionControl#waitFor}. Before the node
 * gives up its leadership, it calls {@link #pause}, {@link #awaitEnd} and, whatever the outcome, {@link #resume}. Several
 * such sequences may overlap, so count the pauses. No method may throw.
 *
 * <p>The node also makes these calls after a lease that is shorter than the timeout has run out, before it tells the others.
 */
public interface PausableWork {
    /** Lets no further work begin. May be called on the event loop, so it must not block. */
    void pause();

    /**
     * Waits, for a limited time, until the running work has ended. The node renews its lease meanwhile.
     *
     * @param requester the thread that has asked to give up the leadership. Do not wait for its work, which may itself
     *     wait for the result
     * @param leads returns false once waiting has no purpose, as when the leadership is lost during a transfer
     * @return what is still running at the limit, or empty. A transfer is then refused with this reason; a step-down or
     *     shutdown proceeds
     */
    Optional<String> awaitEnd(Thread requester, BooleanSupplier leads);

    /**
     * Returns whether work that has outlasted a call of {@link #awaitEnd} still runs. The node then refuses a preemption
     * at once, without a pause. Must not block. The default returns false, so each preemption pauses the work.
     *
     * @param onEnd if the result is true, call this when that work has ended, before it can begin again and with no lock
     *     held, so that the preemption can proceed. It does not block, and replaces that of an earlier call
     */
    default boolean watchOverdueWork(Runnable onEnd) {
        return false;
    }

    /** Ends one pause. Must not block. */
    void resume();
}

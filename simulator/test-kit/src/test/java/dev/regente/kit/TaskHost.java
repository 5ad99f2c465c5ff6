package dev.regente.kit;

import dev.regente.election.LeaderTask;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A runner of the leader's task, whose election does what {@link LeaderWorkIT} says. */
public interface TaskHost {
    /** What can happen to a leader. */
    enum Cause {
        TRANSFER,
        /** The election refuses the target, after the work has stopped. */
        REFUSED_TRANSFER,
        PREEMPTION,
        STEP_DOWN,
        STEP_DOWN_BY_TASK,
        CLOSE,
        LOST_LEASE,
        /** The task can see the end of the lease before the election does. */
        PROCESS_PAUSE,
        NEW_TOKEN,
        /** The limit passes while the work does not end. */
        LIMIT,
        TASK_FAILS
    }

    /** Sets the task, and what to call at the moment of a transfer. */
    void open(LeaderTask task, Runnable onTransfer);

    /** Sets what to call at the moment of a step-down that has not reached its limit. */
    default void watchStepDowns(Runnable onStepDown) {}

    void elect();

    boolean leads();

    /** Begins a cause, without waiting for the work. */
    void apply(Cause cause);

    /** Returns whether every request has been answered. */
    boolean hasAnswered();

    /** Returns whether the node may be elected. */
    default boolean isCandidate() {
        return true;
    }

    /** Lets a little virtual time pass. */
    default void step() {}

    /** Lets virtual time pass. */
    default void passTime(Duration time) {}

    /** Lets the task or a hook sleep briefly. Returns whether it was interrupted, and clears that flag. */
    default boolean sleepOrInterrupt() {
        LockSupport.parkNanos(500_000);
        return Thread.interrupted();
    }

    /** Lets the task or a hook wait, and swallows interrupts. */
    default void blockUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            sleepOrInterrupt();
        }
    }
}

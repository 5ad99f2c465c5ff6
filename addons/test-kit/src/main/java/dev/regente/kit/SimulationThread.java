package dev.regente.kit;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the user's code on the simulation's thread, and refuses calls that wait. Nothing else happens in a simulation
 * while that code runs, so a wait would either never end or pass no virtual time. Waits are found by sampling the stack.
 */
final class SimulationThread {
    private static final long SAMPLE_MILLIS = 20;

    /** The JDK's methods that wait for time or for another thread. Locks are left out, because a logger may take one. */
    private static final Set<String> WAITS =
            Set.of("sleep", "wait", "await", "awaitTermination", "join", "get", "take", "poll", "acquire", "parkNanos");

    /** Ends the simulation. It is an error, so that neither the user's code nor the simulator catches it. */
    @SuppressWarnings("serial")
    static final class Refusal extends Error {
        Refusal(String what) {
            super(what + ". Threads are not simulated: return instead of waiting, and go on in a callback such as"
                    + " SimulatedNode.onElected, or in a task of SimulatedNode.every");
        }
    }

    private @Nullable Thread caller;
    private @Nullable Refusal refusal;

    private SimulationThread() {}

    /** Runs simulations, and throws an {@code IllegalStateException} if a call of the user's code was refused. */
    static <T> T supervise(Function<SimulationThread, T> simulations) {
        SimulationThread thread = new SimulationThread();
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
        try {
            var unused = sampler.scheduleWithFixedDelay(
                    thread::interruptIfWaiting, SAMPLE_MILLIS, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
            T result = simulations.apply(thread);
            thread.throwIfRefused();
            return result;
        } catch (Refusal e) {
            throw new IllegalStateException(e.getMessage(), e);
        } finally {
            sampler.shutdownNow();
        }
    }

    /** Runs the user's code on the current thread. */
    void call(Runnable code) {
        setCaller(Thread.currentThread());
        try {
            code.run();
        } finally {
            setCaller(null);
            throwIfRefused(); // replaces whatever the code has made of the interruption
        }
    }

    /** Refuses a call that does not come from code that the simulation is running. */
    synchronized void requireCurrent() {
        if (!Thread.currentThread().equals(caller)) {
            refusal = new Refusal("a simulated node was used outside a call from the simulation, on the thread "
                    + Thread.currentThread().getName());
            throw refusal;
        }
    }

    private synchronized void setCaller(@Nullable Thread thread) {
        if (thread == null && refusal != null) {
            Thread.interrupted(); // the interruption must not reach the test
        }
        caller = thread;
    }

    private synchronized void throwIfRefused() {
        if (refusal != null) {
            throw refusal;
        }
    }

    private synchronized void interruptIfWaiting() {
        Thread thread = caller;
        if (thread != null
                && (thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING)) {
            describeWait(thread.getStackTrace()).ifPresent(what -> {
                refusal = refusal == null ? new Refusal(what) : refusal;
                thread.interrupt();
            });
        }
    }

    private static Optional<String> describeWait(StackTraceElement[] stack) {
        int user = 0;
        while (user < stack.length && "java.base".equals(stack[user].getModuleName())) {
            user++;
        }
        if (user == 0
                || user == stack.length
                || !stack[0].isNativeMethod()
                || !WAITS.contains(stack[user - 1].getMethodName())) {
            return Optional.empty();
        }
        StackTraceElement wait = stack[user - 1];
        return Optional.of(wait.getClassName() + "." + wait.getMethodName() + " blocks at " + stack[user]);
    }
}

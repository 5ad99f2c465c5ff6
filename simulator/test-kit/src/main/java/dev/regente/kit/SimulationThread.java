package dev.regente.kit;

import dev.regente.sim.jvm.HandlerCall;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the user's code on the simulation's thread or its {@link TaskThreads}, and refuses real waits. Nothing else happens in a simulation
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
            super(what
                    + ". Threads are not simulated: wait with SimulatedNode.call or sleep, in a callback or in a task of"
                    + " SimulatedNode.every or whileLeader");
        }
    }

    /**
     * Makes a try begin again, with an election that asks before a transfer. Only code with a leader's task gets such
     * an election, because it changes the events of recorded runs.
     */
    @SuppressWarnings("serial")
    private static final class Restart extends Error {}

    private final boolean hasConsent;
    private final Usage usage = new Usage();
    private final TaskThreads tasks = new TaskThreads(this);
    private @Nullable Thread caller;
    private @Nullable HandlerCall watched;
    private @Nullable Error refusal;

    private SimulationThread(boolean hasConsent) {
        this.hasConsent = hasConsent;
    }

    /** Runs simulations, and throws an {@code IllegalStateException} if a call of the user's code was refused. */
    static <T> T supervise(Function<SimulationThread, T> simulations) {
        try {
            return supervise(new SimulationThread(false), simulations);
        } catch (Restart e) {
            return supervise(new SimulationThread(true), simulations);
        }
    }

    private static <T> T supervise(SimulationThread thread, Function<SimulationThread, T> simulations) {
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
        try {
            var unused = sampler.scheduleWithFixedDelay(
                    thread::interruptIfWaiting, SAMPLE_MILLIS, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
            T result;
            try (thread.tasks) {
                result = simulations.apply(thread);
            }
            thread.throwIfRefused();
            return result;
        } catch (Refusal e) {
            throw new IllegalStateException(e.getMessage(), e);
        } finally {
            sampler.shutdownNow();
        }
    }

    TaskThreads tasks() {
        return tasks;
    }

    Usage usage() {
        return usage;
    }

    boolean hasConsent() {
        return hasConsent;
    }

    void requireConsent() {
        requireCurrent();
        synchronized (this) {
            if (!hasConsent && refusal == null) {
                refusal = new Restart();
            }
        }
        throwIfRefused();
    }

    /** Returns the error to throw. It ends the simulation even if the user's code catches it. */
    synchronized Error refuse(String what) {
        refusal = refusal == null ? new Refusal(what) : refusal;
        return refusal;
    }

    /** Runs the user's code on the current thread. */
    void call(Runnable code) {
        watched = HandlerCall.forCurrentThread();
        setCaller(Thread.currentThread());
        try {
            code.run();
        } finally {
            setCaller(null);
            throwIfRefused(); // replaces whatever the code has made of the interruption
        }
    }

    /** Keeps code that is being unwound from using the resource. */
    void throwIfEnded() {
        TaskThreads.throwIfCrashed();
        throwIfRefused();
    }

    /** Refuses a call that does not come from code that the simulation is running. */
    void requireCurrent() {
        TaskThreads.throwIfCrashed();
        synchronized (this) {
            if (!Thread.currentThread().equals(caller)) {
                throw refuse("a simulated node was used outside a call from the simulation, on the thread "
                        + Thread.currentThread().getName());
            }
        }
    }

    synchronized void setCaller(@Nullable Thread thread) {
        if (thread == null && refusal != null) {
            Thread.interrupted(); // the interruption must not reach the test
        }
        caller = thread;
        if (watched != null && thread != null) {
            watched.continueOn(thread);
        }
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
                var unused = refuse(what);
                thread.interrupt();
            });
        }
    }

    static Optional<String> describeWait(StackTraceElement[] stack) {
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

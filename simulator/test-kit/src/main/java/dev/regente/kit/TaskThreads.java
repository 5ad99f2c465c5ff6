package dev.regente.kit;

import dev.regente.sim.jvm.KernelStackFrames;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives each source of the user's code, such as one {@code every} of one process, a thread of its own, so that locks
 * and thread-locals behave the same in each run. The simulation stands still while a task runs, and the task
 * stands still otherwise, so a run is as deterministic as on one thread.
 */
final class TaskThreads implements AutoCloseable {
    private static final int MAX_TASKS = 1_000;
    private static final int MAX_CAUGHT_CRASHES = 1_000;
    private static final long LOCK_CHECK_MILLIS = 200;
    private static final long EXIT_MILLIS = 5_000;
    private static final ThreadLocal<Task> CURRENT = new ThreadLocal<>();

    private final SimulationThread simulation;
    private final List<Task> tasks = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Map<Source, ExecutorService> executors = new ConcurrentHashMap<>();

    /** @param number tells apart the tasks of one source that overlap, such as the handlers of several calls */
    private record Source(Object process, Object name, int number) {}

    /** Unwinds a task whose process or run has ended. */
    @SuppressWarnings("serial")
    private static final class Crash extends Error {
        Crash() {
            super("the simulated process has ended", null, false, false);
        }
    }

    /** One call of the user's code. */
    final class Task {
        private final Source source;
        private final Semaphore mayRun = new Semaphore(0);
        private final Semaphore hasYielded = new Semaphore(0);
        private volatile @Nullable Thread thread;
        private volatile boolean isSuspended;
        private volatile boolean hasCrashed;
        private int crashes;
        private @Nullable Throwable failure;

        private Task(Source source) {
            this.source = source;
        }

        /** Runs the code until it waits or ends, and throws what it throws. */
        void start(Runnable code) {
            executors
                    .computeIfAbsent(source, any -> Executors.newSingleThreadExecutor(TaskThreads.this::createThread))
                    .execute(() -> {
                        thread = Thread.currentThread();
                        CURRENT.set(this);
                        try {
                            simulation.setCaller(thread);
                            code.run();
                        } catch (Throwable e) {
                            failure = e;
                        } finally {
                            CURRENT.remove();
                            simulation.setCaller(null);
                            tasks.remove(this);
                            hasYielded.release();
                        }
                    });
            awaitYieldAndRethrow();
        }

        /** Lets a suspended task run until it waits again or ends, and throws what it throws. */
        void resume() {
            isSuspended = false;
            mayRun.release();
            awaitYieldAndRethrow();
        }

        /** Gives the turn back until {@link #resume}. Called by the task. */
        void suspend() {
            isSuspended = true;
            hasYielded.release();
            mayRun.acquireUninterruptibly();
            simulation.setCaller(thread);
            throwIfCrashed();
        }

        private void awaitYieldAndRethrow() {
            awaitYield();
            simulation.setCaller(Thread.currentThread());
            if (failure instanceof Error error) {
                throw error;
            } else if (failure != null) {
                throw failure instanceof RuntimeException e ? e : new IllegalStateException(failure);
            }
        }

        private void awaitYield() {
            try {
                while (!hasYielded.tryAcquire(LOCK_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                    refuseIfDeadlocked();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw simulation.refuse("the test was interrupted");
            }
        }

        private void refuseIfDeadlocked() {
            ThreadInfo info = thread == null
                    ? null
                    : ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId(), Integer.MAX_VALUE);
            if (info != null
                    && tasks.stream()
                            .anyMatch(other -> other.isSuspended && other.thread.threadId() == info.getLockOwnerId())) {
                throw simulation.refuse("a task needs the lock " + info.getLockName()
                        + KernelStackFrames.findUserFrame(info.getStackTrace())
                                .map(line -> " at " + line)
                                .orElse("")
                        + ", which another task holds during a call or sleep");
            }
            // The interruption by the sampler does not end a wait such as CompletableFuture.join.
            if (info != null && info.getThreadState() == Thread.State.WAITING) {
                SimulationThread.describeWait(thread.getStackTrace())
                        .filter(wait -> tasks.contains(this))
                        .ifPresent(wait -> {
                            threads.remove(thread);
                            throw simulation.refuse(wait);
                        });
            }
        }

        private void throwCrash() {
            if (++crashes > MAX_CAUGHT_CRASHES) {
                var unused = simulation.refuse(
                        "a task catches Throwable or Error in a loop, so a crash cannot end it; catch Exception instead");
                // Java cannot stop the thread, so it is parked for good.
                tasks.remove(this);
                threads.remove(thread);
                hasYielded.release();
                mayRun.acquireUninterruptibly();
            }
            throw new Crash();
        }
    }

    TaskThreads(SimulationThread simulation) {
        this.simulation = simulation;
    }

    private Thread createThread(Runnable code) {
        Thread thread = new Thread(code, "regente-simulated-task");
        thread.setDaemon(true);
        threads.removeIf(each -> each.getState() == Thread.State.TERMINATED);
        threads.add(thread);
        return thread;
    }

    /** Creates a task on the first idle thread that the process has for the source with this name. */
    Task create(Object process, Object name) {
        if (tasks.size() >= MAX_TASKS) {
            throw simulation.refuse("more than " + MAX_TASKS + " tasks wait at once");
        }
        Set<Source> busy = tasks.stream().map(task -> task.source).collect(Collectors.toSet());
        Source source = new Source(process, name, 0);
        while (busy.contains(source)) {
            source = new Source(process, name, source.number() + 1);
        }
        Task task = new Task(source);
        tasks.add(task);
        return task;
    }

    /** Returns the task of the calling thread, or null. */
    static @Nullable Task current() {
        return CURRENT.get();
    }

    /** Keeps the {@code finally} blocks of a crashed task from having any effect. */
    static void throwIfCrashed() {
        Task task = current();
        if (task != null && task.hasCrashed) {
            task.throwCrash();
        }
    }

    /** Unwinds the tasks of the matching processes, one after the other, and ends their threads. */
    void unwind(Predicate<Object> processes) {
        List<Task> ending = tasks.stream()
                .filter(task -> processes.test(task.source.process()))
                .toList();
        ending.forEach(task -> task.hasCrashed = true);
        for (Task task : ending) {
            if (task.isSuspended) {
                task.isSuspended = false;
                task.mayRun.release();
                task.awaitYield();
            }
        }
        executors.keySet().stream()
                .filter(source -> processes.test(source.process()))
                .toList()
                .forEach(source -> executors.remove(source).shutdown());
    }

    /** Ends all tasks and their threads. */
    @Override
    public void close() {
        try {
            unwind(any -> true);
        } finally {
            // Tasks are left only after a refusal.
            tasks.forEach(task -> task.mayRun.release());
            executors.values().forEach(ExecutorService::shutdown);
        }
        try {
            for (Thread thread : threads) {
                // A task that is left may be in an endless loop, which has been reported.
                thread.join(tasks.isEmpty() ? 0 : EXIT_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

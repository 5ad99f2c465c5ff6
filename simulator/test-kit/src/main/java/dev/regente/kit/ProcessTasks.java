package dev.regente.kit;

import dev.regente.election.kernel.Host;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Starts the {@linkplain TaskThreads tasks} of one simulated process, and lets them wait on its timers. */
final class ProcessTasks {
    private final SimulationThread simulation;
    private final Supplier<Host<Void>> host;
    private final Map<String, Runnable> timers = new HashMap<>();
    private final Map<TaskThreads.Task, String> sleepTimers = new HashMap<>();

    ProcessTasks(SimulationThread simulation, Supplier<Host<Void>> host) {
        this.simulation = simulation;
        this.host = host;
    }

    /** Runs code until it waits or ends. Each lambda expression that is passed here keeps its own thread. */
    TaskThreads.Task start(Runnable code) {
        return start(code.getClass(), code);
    }

    /** Runs code until it waits or ends, on the thread of the given source. */
    TaskThreads.Task start(Object source, Runnable code) {
        TaskThreads.Task task = simulation.tasks().create(this, source);
        task.start(code);
        return task;
    }

    /** Returns the calling task, and refuses code that cannot wait. */
    TaskThreads.Task requireTask() {
        simulation.requireCurrent();
        simulation.throwIfEnded();
        simulation.usage().waits = true;
        TaskThreads.Task task = TaskThreads.current();
        if (task == null) {
            throw simulation.refuse("call and sleep cannot be used in onStart itself, or inside another call or write");
        }
        return task;
    }

    /** Runs an action later, on the simulation's thread. Returns the name of its timer. */
    String schedule(String purpose, long delayNanos, Runnable action) {
        String timer = purpose;
        for (int number = 2; timers.containsKey(timer); number++) {
            timer = purpose + "-" + number;
        }
        host.get().startTimer(timer, delayNanos, delayNanos);
        timers.put(timer, action);
        return timer;
    }

    void onTimer(String timer) {
        timers.remove(timer).run();
    }

    void sleep(long nanos) throws InterruptedException {
        TaskThreads.Task task = requireTask();
        if (!Thread.currentThread().isInterrupted()) {
            sleepTimers.put(task, schedule("sleep", nanos, task::resume));
            task.suspend();
            sleepTimers.remove(task);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    /** Ends the sleep of a task whose thread was interrupted. An interrupt ends no call. */
    void endSleep(TaskThreads.Task task) {
        String timer = sleepTimers.get(task);
        if (timer != null) {
            host.get().startTimer(timer, 0, 0);
        }
    }

    void crash() {
        simulation.tasks().unwind(this::equals);
    }
}

package dev.regente.election.platform;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The runs of scheduled jobs in one election, for which the node waits before it leaves that election. Jobs find this
 * object through their leadership, so that it needs no place in the API. Thread-safe.
 */
public final class RunningJobs {
    private static final Map<Object, RunningJobs> BY_LEADERSHIP = Collections.synchronizedMap(new WeakHashMap<>());

    private record Run(String job, Thread thread) {}

    private final List<Run> runs = new ArrayList<>();
    /** The threads that are closing or stopping the election. */
    private final List<Thread> leaving = new ArrayList<>();

    private AtomicBoolean leavingFlag = new AtomicBoolean();

    /** Returns the jobs of the election that has granted {@code lead}, or null if that is no real election. */
    public static @Nullable RunningJobs find(Object lead) {
        return BY_LEADERSHIP.get(lead);
    }

    /** Lets {@link #find} return this object for a new leadership. */
    public void attachTo(Object lead) {
        BY_LEADERSHIP.put(lead, this);
    }

    /** Returns the flag that the current or next {@link #pause} sets. It is never cleared, because a run may outlast the pause. */
    public synchronized AtomicBoolean leavingFlag() {
        return leavingFlag;
    }

    /** Records that this thread runs the job until {@link #end}. Returns false instead if the node is leaving. */
    public synchronized boolean tryBegin(String job) {
        Run run = new Run(job, Thread.currentThread());
        if (leaving.isEmpty() && !runs.contains(run)) {
            runs.add(run);
        }
        return leaving.isEmpty();
    }

    /** Records that this thread does not run the job. */
    public synchronized void end(String job) {
        runs.remove(new Run(job, Thread.currentThread()));
        notifyAll();
    }

    /** Lets no run begin until {@link #resume}. Meanwhile nobody waits for a run on the thread {@code requester}. */
    public synchronized void pause(Thread requester) {
        leaving.add(requester);
        leavingFlag.set(true);
    }

    /** Ends one pause. */
    public synchronized void resume(Thread requester) {
        leaving.remove(requester);
        if (leaving.isEmpty()) {
            leavingFlag = new AtomicBoolean();
        }
    }

    /** Returns the names of the running jobs, except those that are themselves waiting for the node to leave. */
    public synchronized List<String> findAwaited() {
        return runs.stream()
                .filter(run -> !leaving.contains(run.thread()) && !ExitingThreads.isExiting(run.thread()))
                .map(Run::job)
                .toList();
    }

    /**
     * Waits until the runs have ended or the time is over. An interrupt does not end the wait.
     *
     * @return the names of the jobs that still run; nobody waits for these runs again
     */
    public synchronized List<String> awaitEnd(BooleanSupplier isTimeOver) {
        awaitIdle(() -> !isTimeOver.getAsBoolean());
        List<String> unfinished = findAwaited();
        runs.removeIf(run -> unfinished.contains(run.job()));
        return unfinished;
    }

    /** Waits until the runs have ended, for as long as {@code isNeeded} holds. An interrupt does not end the wait. */
    private void awaitIdle(BooleanSupplier isNeeded) {
        boolean wasInterrupted = false;
        while (!findAwaited().isEmpty() && isNeeded.getAsBoolean()) {
            try {
                wait(ExitingThreads.CHECK_MILLIS);
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

package dev.regente.election.spring.internal.jobs;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ReflectionUtils;

/**
 * Reports the runs of one leader-only method in the same places in which Spring reports any scheduled method: in
 * observations (metrics and traces), to the scheduler's {@code ErrorHandler}, and in {@code /actuator/scheduledtasks}.
 * Spring cannot do that itself, because one call by the scheduler may perform no run or several, and a missed run is
 * caught up without such a call. Thread-safe.
 */
final class SpringRunReporter {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);

    private final LeaderOnlyMethod method;
    private final ScheduledTaskRegistrar registrar;
    private final TaskOutcomePublisher outcome;

    SpringRunReporter(LeaderOnlyMethod method, ScheduledTaskRegistrar registrar, SpringTasks tasks) {
        this.method = method;
        this.registrar = registrar;
        this.outcome = new TaskOutcomePublisher(tasks);
    }

    /** Runs the work and reports it. Rethrows the work's exception. */
    void runAndReport(Callable<?> work) throws Exception {
        outcome.runAndRecord(() -> JobRunObserver.runAndObserve(registrar, method, work));
    }

    /**
     * Restores the outcome of the last actual run in {@code /actuator/scheduledtasks}. Spring overwrites it after each
     * of its calls, even one that ran nothing.
     */
    void restoreLastOutcome() {
        outcome.publishLastOutcome();
    }

    /**
     * Keeps a failed run visible in {@code /actuator/scheduledtasks}. Spring will record the scheduler's current call
     * as a success, so if the last run failed, this method submits a task that restores the failure afterwards.
     */
    void restoreFailureAfterThisCall() {
        if (outcome.hasFailed()) {
            trySubmit(outcome::publishLastOutcome);
        }
    }

    /**
     * Passes a failure to the scheduler's {@code ErrorHandler}. It does so in a separate task, because a handler that
     * throws would cancel a periodic task.
     */
    void passToErrorHandler(Throwable failure) {
        if (!trySubmit(() -> ReflectionUtils.rethrowRuntimeException(failure))) {
            LOG.error("{} failed while the scheduler was shutting down", method.name(), failure);
        }
    }

    private boolean trySubmit(Runnable task) {
        TaskScheduler scheduler = registrar.getScheduler();
        try {
            if (scheduler != null) {
                var unused = scheduler.schedule(new CatchUpTask(method, task), Instant.now());
            }
            return scheduler != null;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }
}

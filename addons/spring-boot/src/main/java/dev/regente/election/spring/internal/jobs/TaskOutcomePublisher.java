package dev.regente.election.spring.internal.jobs;

import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.scheduling.config.TaskExecutionOutcome.Status;

/**
 * Makes {@code /actuator/scheduledtasks} show the outcome of a job's last run on this instance. That endpoint reads the
 * outcome from Spring's {@code Task} objects, so this class writes it there. A {@code Task} has no setter for its
 * outcome, so that is set by reflection. Thread-safe.
 */
final class TaskOutcomePublisher {
    private static final String OUTCOME_FIELD = "lastExecutionOutcome";

    private final SpringTasks tasks;
    private @Nullable TaskExecutionOutcome last;

    TaskOutcomePublisher(SpringTasks tasks) {
        this.tasks = tasks;
    }

    /** Runs the work, and publishes its start and its result. */
    void runAndRecord(Callable<?> run) throws Exception {
        Instant began = Instant.now();
        setAndPublish(new TaskExecutionOutcome(began, Status.STARTED, null));
        try {
            run.call();
            setAndPublish(new TaskExecutionOutcome(began, Status.SUCCESS, null));
        } catch (Throwable e) {
            setAndPublish(new TaskExecutionOutcome(began, Status.ERROR, e));
            throw e;
        }
    }

    private synchronized void setAndPublish(TaskExecutionOutcome outcome) {
        last = outcome;
        publishLastOutcome();
    }

    synchronized boolean hasFailed() {
        return last != null && last.status() == Status.ERROR;
    }

    synchronized void publishLastOutcome() {
        if (last == null) {
            return;
        }
        for (ScheduledTask task : tasks.find()) {
            DirectFieldAccessor fields = new DirectFieldAccessor(task.getTask());
            if (fields.isWritableProperty(OUTCOME_FIELD)) {
                fields.setPropertyValue(OUTCOME_FIELD, last);
            }
        }
    }
}

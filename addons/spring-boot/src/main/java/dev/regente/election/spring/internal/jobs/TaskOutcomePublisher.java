package dev.regente.election.spring.internal.jobs;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.scheduling.config.TaskExecutionOutcome.Status;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Makes {@code /actuator/scheduledtasks} show the outcome of a job's last run on this instance. That endpoint reads the
 * outcome from Spring's {@code Task} objects, so this class writes it there. A {@code Task} has neither a setter for
 * its outcome nor a getter for its method, so both are accessed by reflection. Requires Spring 6.2 or later.
 * Thread-safe.
 */
final class TaskOutcomePublisher {
    private static final String OUTCOME_FIELD = "lastExecutionOutcome";
    private static final String WRAPPED_FIELD = "runnable";

    private final LeaderOnlyMethod method;
    private final Supplier<Iterable<ScheduledTask>> allTasks;
    private List<Task> tasks = List.of();
    private @Nullable TaskExecutionOutcome last;

    TaskOutcomePublisher(LeaderOnlyMethod method, Supplier<Iterable<ScheduledTask>> allTasks) {
        this.method = method;
        this.allTasks = allTasks;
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
        if (tasks.isEmpty()) {
            tasks = StreamSupport.stream(allTasks.get().spliterator(), false)
                    .map(ScheduledTask::getTask)
                    .filter(this::callsMethod)
                    .toList();
        }
        for (Task task : tasks) {
            DirectFieldAccessor fields = new DirectFieldAccessor(task);
            if (fields.isWritableProperty(OUTCOME_FIELD)) {
                fields.setPropertyValue(OUTCOME_FIELD, last);
            }
        }
    }

    private boolean callsMethod(Task task) {
        DirectFieldAccessor wrapper = new DirectFieldAccessor(task.getRunnable());
        if (!wrapper.isReadableProperty(WRAPPED_FIELD)
                || !(wrapper.getPropertyValue(WRAPPED_FIELD) instanceof ScheduledMethodRunnable call)) {
            return false;
        }
        Object bean = call.getTarget();
        while (bean != null && bean != method.target()) {
            bean = AopProxyUtils.getSingletonTarget(bean);
        }
        return bean != null && call.getMethod().getName().equals(method.method().getName());
    }
}

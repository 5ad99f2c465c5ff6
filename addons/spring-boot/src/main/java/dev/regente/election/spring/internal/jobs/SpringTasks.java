package dev.regente.election.spring.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * The tasks that Spring has scheduled for one leader-only method. A task has no getter for its method or its future, so
 * both are accessed by reflection. Where that fails, a task counts as not cancelled, and keeps its times. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
final class SpringTasks {
    private static final String WRAPPED_FIELD = "runnable";
    private static final String FUTURE_FIELD = "future";
    /** A scheduler may round a start time down, and {@link ExtraRuns} drops a call that is early. */
    private static final Duration ROUNDING = Duration.ofMillis(10);
    /**
     * A longer delay, such as {@code Long.MAX_VALUE}, means "once", and needs no move. Scheduling it again can overflow
     * the order of the JDK's queue, so that a task that is late at that moment never runs again.
     */
    private static final Duration ENDLESS = ChronoUnit.CENTURIES.getDuration();

    private final LeaderOnlyMethod method;
    private final Supplier<Stream<ScheduledTask>> allTasks;
    private volatile List<ScheduledTask> tasks = List.of();

    SpringTasks(LeaderOnlyMethod method, Supplier<Stream<ScheduledTask>> allTasks) {
        this.method = method;
        this.allTasks = allTasks;
    }

    /** Returns the tasks, which are empty until Spring has registered them. New tasks replace cancelled ones. */
    List<ScheduledTask> find() {
        if (tasks.stream().allMatch(SpringTasks::isCancelled)) {
            List<ScheduledTask> found = allTasks.get().filter(this::callsMethod).toList();
            if (!found.isEmpty()) {
                tasks = found;
            }
        }
        return tasks;
    }

    private boolean callsMethod(ScheduledTask task) {
        if (!(readField(task.getTask().getRunnable(), WRAPPED_FIELD) instanceof ScheduledMethodRunnable call)) {
            return false;
        }
        Object bean = call.getTarget();
        while (bean != null && bean != method.target()) {
            bean = AopProxyUtils.getSingletonTarget(bean);
        }
        return bean != null && call.getMethod().getName().equals(method.method().getName());
    }

    /** Returns whether the application has cancelled all tasks of the method. */
    boolean areCancelled() {
        List<ScheduledTask> own = find();
        return !own.isEmpty() && own.stream().allMatch(SpringTasks::isCancelled);
    }

    private static boolean isCancelled(ScheduledTask task) {
        return readField(task, FUTURE_FIELD) instanceof Future<?> future && future.isCancelled();
    }

    /** Moves the next call of each {@code fixedDelay} task to a whole delay from now. The task can still be cancelled. */
    void restartDelays(@Nullable TaskScheduler scheduler) {
        for (ScheduledTask task : find()) {
            if (scheduler != null
                    && task.getTask() instanceof FixedDelayTask fixed
                    && fixed.getIntervalDuration().compareTo(ENDLESS) < 0
                    && readField(task, FUTURE_FIELD) instanceof Future<?> old) {
                Duration delay = fixed.getIntervalDuration();
                Instant start = scheduler.getClock().instant().plus(delay).plus(ROUNDING);
                try {
                    Future<?> next = scheduler.scheduleWithFixedDelay(fixed.getRunnable(), start, delay);
                    new DirectFieldAccessor(task).setPropertyValue(FUTURE_FIELD, next);
                    if (!old.cancel(false)) {
                        next.cancel(false); // The task was cancelled during the run.
                    }
                } catch (RejectedExecutionException e) {
                    // The scheduler is shutting down, so there is no next call.
                }
            }
        }
    }

    private static @Nullable Object readField(Object owner, String name) {
        DirectFieldAccessor fields = new DirectFieldAccessor(owner);
        return fields.isReadableProperty(name) ? fields.getPropertyValue(name) : null;
    }
}

package dev.regente.election.spring;

import java.lang.reflect.Method;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.PeriodicTrigger;

/**
 * Runs what Spring does not schedule again: slots that were missed or have failed, and calls that found another run in progress. A task with a trigger gets a
 * thread of its own where the scheduler uses virtual threads; a task with a fixed delay would stop all others of its kind.
 */
final class MissedSlots implements SchedulingAwareRunnable {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    /** The attribute of {@link Scheduled} that names the scheduler, since Spring 6.1. */
    private static final String SCHEDULER = "scheduler";

    private final String name;
    private final Runnable check;
    private final @Nullable String qualifier;

    MissedSlots(LeaderOnlyMethod method, Runnable check) {
        this.name = method.name();
        this.check = check;
        this.qualifier = schedulerOf(method.method());
    }

    private static @Nullable String schedulerOf(Method method) {
        return SpringSchedule.annotations(method).stream()
                .map(scheduled ->
                        AnnotationUtils.getAnnotationAttributes(scheduled).get(SCHEDULER))
                .filter(name -> name != null && !name.equals(""))
                .map(Object::toString)
                .findFirst()
                .orElse(null);
    }

    /** Begins to check once a second. */
    @Nullable
    ScheduledTask schedule(ScheduledTaskRegistrar scheduler) {
        return scheduler.scheduleTriggerTask(new TriggerTask(this, new PeriodicTrigger(CHECK_INTERVAL)));
    }

    @Override
    public void run() {
        check.run();
    }

    /** Returns the scheduler of the method itself. */
    @Override
    public @Nullable String getQualifier() {
        return qualifier;
    }

    @Override
    public boolean isLongLived() {
        return false;
    }

    @Override
    public String toString() {
        return "missed slots of " + name;
    }
}

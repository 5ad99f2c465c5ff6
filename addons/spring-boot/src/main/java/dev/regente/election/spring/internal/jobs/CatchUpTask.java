package dev.regente.election.spring.internal.jobs;

import java.lang.reflect.Method;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.PeriodicTrigger;

/**
 * A periodic task that belongs to one scheduled leader-only method. It catches up scheduled runs that were missed or
 * have failed, and repeats calls that could not start because another run was in progress or this instance did not lead
 * yet. It runs on the same scheduler as the method.
 *
 * <p>It is scheduled with a trigger instead of a fixed delay. A scheduler with virtual threads runs all fixed-delay
 * tasks on one thread, so a long run would block the others.
 */
public final class CatchUpTask implements SchedulingAwareRunnable {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final String name;
    private final Runnable check;
    private final @Nullable String qualifier;

    public CatchUpTask(LeaderOnlyMethod method, Runnable check) {
        this.name = method.name();
        this.check = check;
        this.qualifier = findSchedulerName(method.method());
    }

    private static @Nullable String findSchedulerName(Method method) {
        return SpringSchedule.findAnnotations(method).stream()
                .map(Scheduled::scheduler)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(null);
    }

    /** Schedules this task to run once a second. */
    @Nullable
    ScheduledTask schedule(ScheduledTaskRegistrar scheduler) {
        return scheduler.scheduleTriggerTask(new TriggerTask(this, new PeriodicTrigger(CHECK_INTERVAL)));
    }

    @Override
    public void run() {
        check.run();
    }

    /** Returns the name of the scheduler that the job's method uses, or null for the default one. */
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
        return "catch-up of the missed runs of " + name;
    }
}

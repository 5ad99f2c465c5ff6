package dev.regente.election.spring.internal.jobs;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.regente.election.spring.internal.groups.JobGroup;
import java.time.Duration;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Lets a job run once its initial delay has passed, unless its group is paused. The job reads the delay through {@link
 * Delayed}, so that a new job does not report the slots within it as missed or overdue.
 */
final class RunCondition implements BooleanSupplier, Delayed {
    private final long createdNanos = System.nanoTime();
    private final JobGroup group;
    private final long delayNanos;

    RunCondition(JobGroup group, Duration initialDelay) {
        this.group = group;
        this.delayNanos = NANOSECONDS.convert(initialDelay);
    }

    @Override
    public boolean getAsBoolean() {
        return !group.runningWork().isPaused() && getDelay(NANOSECONDS) <= 0;
    }

    @Override
    public long getDelay(TimeUnit unit) {
        return unit.convert(delayNanos - (System.nanoTime() - createdNanos), NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
        return Long.compare(getDelay(NANOSECONDS), other.getDelay(NANOSECONDS));
    }
}

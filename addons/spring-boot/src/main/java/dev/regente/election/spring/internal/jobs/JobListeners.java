package dev.regente.election.spring.internal.jobs;

import dev.regente.election.schedule.JobListener;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/** Passes the results of jobs to all {@link JobListener} beans of the application. */
public record JobListeners(ObjectProvider<JobListener> beans) implements JobListener {

    @Override
    public void added(String job) {
        beans.forEach(bean -> bean.added(job));
    }

    /** Reports a finished run; {@code slot} is the time at which it was due. */
    @Override
    public void ran(String job, Instant slot, Duration time, @Nullable Throwable failure) {
        beans.forEach(bean -> bean.ran(job, slot, time, failure));
    }

    @Override
    public void missed(String job, int count) {
        beans.forEach(bean -> bean.missed(job, count));
    }

    @Override
    public void overdue(String job, int count) {
        beans.forEach(bean -> bean.overdue(job, count));
    }
}

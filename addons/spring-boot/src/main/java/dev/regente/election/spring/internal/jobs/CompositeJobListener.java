package dev.regente.election.spring.internal.jobs;

import dev.regente.election.schedule.JobListener;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/** Passes the results of jobs to all {@link JobListener} beans of the application. */
public record CompositeJobListener(ObjectProvider<JobListener> beans) implements JobListener {

    /** Reports that a job has been registered. */
    @Override
    public void added(String job) {
        beans.forEach(bean -> bean.added(job));
    }

    /** Reports a finished run; {@code slot} is the time at which it was due. */
    @Override
    public void ran(String job, Instant slot, Duration time, @Nullable Throwable failure) {
        beans.forEach(bean -> bean.ran(job, slot, time, failure));
    }

    /** Reports that {@code count} scheduled runs of a job were skipped. */
    @Override
    public void missed(String job, int count) {
        beans.forEach(bean -> bean.missed(job, count));
    }

    /** Reports how many scheduled runs of a job are due, but have not been started by any node. */
    @Override
    public void overdue(String job, int count) {
        beans.forEach(bean -> bean.overdue(job, count));
    }
}

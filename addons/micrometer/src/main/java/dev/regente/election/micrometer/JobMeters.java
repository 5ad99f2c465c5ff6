package dev.regente.election.micrometer;

import dev.regente.election.schedule.JobListener;
import dev.regente.election.schedule.ScheduledJob;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the results of jobs in a Micrometer registry: the timer {@code regente.job.run}, the counters {@code
 * regente.job.failures} and {@code regente.job.missed}, the gauge {@code regente.job.overdue}, and the gauge {@code
 * regente.job.last.run}, the time of the last run on this node in seconds since 1970, 0 if there was none.
 *
 * <p>The tag {@code job_name} contains the name of the job. The older tag {@code job} does too, but Prometheus renames
 * it to {@code exported_job}, because Prometheus has its own label of that name.
 *
 * <pre>{@code
 * job.listener(new JobMeters(registry, Tags.of("cluster", "orders", "node", "1")));
 * }</pre>
 *
 * @see ScheduledJob#listener
 */
public final class JobMeters implements JobListener {
    private final MeterRegistry registry;
    private final Tags tags;
    /** When each job ran last, in seconds since 1970. */
    private final Map<String, AtomicLong> lastRuns = new ConcurrentHashMap<>();

    private final Map<String, AtomicLong> overdueSlots = new ConcurrentHashMap<>();

    /**
     * Creates meters for any number of jobs.
     *
     * @param tags the tags of every meter; if several processes share a registry, they must include a tag that
     *     identifies the node
     */
    public JobMeters(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
    }

    /**
     * Registers all meters of a newly added job with the value 0. Otherwise the failure counter would first appear with
     * the value 1, and an alert on its increase would miss the first failure.
     */
    @Override
    public void added(String job) {
        getOrRegisterLastRunGauge(job);
        getOrRegisterOverdueGauge(job);
        registry.timer("regente.job.run", createJobTags(job));
        registry.counter("regente.job.failures", createJobTags(job));
        registry.counter("regente.job.missed", createJobTags(job));
    }

    private Tags createJobTags(String job) {
        return tags.and("job", job, "job_name", job);
    }

    private AtomicLong getOrRegisterOverdueGauge(String job) {
        return overdueSlots.computeIfAbsent(job, any -> {
            AtomicLong slots = new AtomicLong();
            Gauge.builder("regente.job.overdue", slots, AtomicLong::doubleValue)
                    .description("Scheduled runs of the job that no node has started, as seen by a follower")
                    .tags(createJobTags(job))
                    .strongReference(true)
                    .register(registry);
            return slots;
        });
    }

    private AtomicLong getOrRegisterLastRunGauge(String job) {
        return lastRuns.computeIfAbsent(job, any -> {
            AtomicLong seconds = new AtomicLong();
            Gauge.builder("regente.job.last.run", seconds, AtomicLong::doubleValue)
                    .description("When the job ran last on this node, in seconds since 1970; 0 if never")
                    .baseUnit("seconds")
                    .tags(createJobTags(job))
                    .strongReference(true)
                    .register(registry);
            return seconds;
        });
    }

    /** Records the time and the duration of a run, and counts it as a failure if it threw an exception. */
    @Override
    public void ran(String job, Instant slot, Duration time, @Nullable Throwable failure) {
        getOrRegisterLastRunGauge(job).set(Instant.now().getEpochSecond());
        registry.timer("regente.job.run", createJobTags(job)).record(time);
        if (failure != null) {
            registry.counter("regente.job.failures", createJobTags(job)).increment();
        }
    }

    /** Counts scheduled runs that were skipped. */
    @Override
    public void missed(String job, int count) {
        registry.counter("regente.job.missed", createJobTags(job)).increment(count);
    }

    /** Sets the number of scheduled runs that are due, but that no node has started. */
    @Override
    public void overdue(String job, int count) {
        getOrRegisterOverdueGauge(job).set(count);
    }
}

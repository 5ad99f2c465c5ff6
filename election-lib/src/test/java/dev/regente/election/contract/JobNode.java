package dev.regente.election.contract;

import dev.regente.election.Lead;
import dev.regente.election.schedule.JobListener;
import dev.regente.election.schedule.LeadOnly;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** An instance with one job. The test says under which token it leads, and sees what its listener hears. */
final class JobNode implements JobListener {
    final ScheduledJob job;
    final List<Instant> successes = new CopyOnWriteArrayList<>();
    final List<Throwable> failures = new CopyOnWriteArrayList<>();

    /** A schedule whose slots the test adds. */
    static final class Slots implements Schedule {
        private final List<Instant> all = new CopyOnWriteArrayList<>();

        /** Adds a slot after the creation of all jobs so far, and returns when it is due. */
        void addDue() throws InterruptedException {
            Instant slot = Instant.now().plusMillis(1).truncatedTo(ChronoUnit.MILLIS);
            all.add(slot);
            while (!Instant.now().isAfter(slot)) {
                Thread.sleep(1);
            }
        }

        @Override
        public @Nullable Instant next(Instant after) {
            // the samples by which a job recognises its schedule see no slot, and so no change
            return all.stream()
                    .filter(slot -> slot.isAfter(after) && after.isAfter(Instant.parse("2020-01-01T00:00:00Z")))
                    .findFirst()
                    .orElse(null);
        }
    }

    JobNode(ScheduledJob job) {
        this.job = job;
        job.listener(this);
    }

    int lead(long token) {
        return job.runDue(new LeadOnly(() -> Optional.of(Lead.of(token, () -> true))));
    }

    void follow() {
        job.runDue(new LeadOnly(Optional::empty));
    }

    @Override
    public void ran(String name, Instant slot, Duration time, @Nullable Throwable failure) {
        if (failure == null) {
            successes.add(slot);
        } else {
            failures.add(failure);
        }
    }
}

package dev.regente.election.schedule;

import dev.regente.election.Lead;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;

/** A job that is used through JDK types only, so that it can run with the library of another class loader. It polls under a token. */
public final class JobOfAnyRelease implements LongToIntFunction {
    private final ScheduledJob job;

    public JobOfAnyRelease(Path directory, Duration silenceLimit, Consumer<Instant> work) {
        job = ScheduledJob.of(
                        "job",
                        Schedule.every(Duration.ofMillis(20)),
                        SlotStore.inFiles(directory),
                        (slot, token) -> work.accept(slot))
                .silenceLimit(silenceLimit);
    }

    @Override
    public int applyAsInt(long token) {
        return job.runDue(new LeadOnly(() -> Optional.of(Lead.of(token, () -> true))));
    }
}

package dev.regente.election.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class JobMetersTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final JobMeters meters = new JobMeters(registry, Tags.of("node", "1"));

    private double count(String counter) {
        return registry.get(counter)
                .tags("node", "1", "job", "report")
                .counter()
                .count();
    }

    @Test
    void eachJobHasItsMeters() {
        meters.added("report");
        assertThat(count("regente.job.failures")).isZero();
        assertThat(count("regente.job.missed")).isZero();
        assertThat(registry.get("regente.job.last.run").gauge().value()).isZero();
        long before = Instant.now().getEpochSecond();
        meters.ran("report", Instant.EPOCH, Duration.ofSeconds(2), null);
        meters.ran("report", Instant.EPOCH, Duration.ofSeconds(1), new IllegalStateException("no paper"));
        meters.missed("report", 4);
        assertThat(registry.get("regente.job.run").timer().count()).isEqualTo(2);
        assertThat(registry.get("regente.job.run").timer().totalTime(TimeUnit.SECONDS))
                .isEqualTo(3);
        assertThat(registry.get("regente.job.last.run").gauge().value()).isBetween((double) before, before + 3e9);
        assertThat(count("regente.job.failures")).isEqualTo(1);
        assertThat(count("regente.job.missed")).isEqualTo(4);
    }

    @Test
    void overdueSlotsAreGaugeThatBeginsWithZero() {
        meters.added("report");
        assertThat(registry.get("regente.job.overdue").gauge().value()).isZero();
        meters.overdue("report", 3);
        assertThat(registry.get("regente.job.overdue").gauge().value()).isEqualTo(3);
    }

    /** Prometheus has a label {@code job} of its own. */
    @Test
    void allMetersHaveTheNameOfTheJobUnderBothTags() {
        meters.added("report");
        assertThat(registry.getMeters())
                .hasSize(5)
                .allSatisfy(meter -> assertThat(meter.getId().getTags())
                        .containsAll(Tags.of("job", "report", "job_name", "report").stream()
                                .toList()));
    }
}

package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.spring.internal.jobs.CatchUpTask;
import dev.regente.election.spring.internal.jobs.LeaderOnlyMethod;
import dev.regente.election.spring.internal.jobs.SpringSchedule;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests that the starter reads schedules as Spring does. */
class SpringScheduleTest {
    private static final Map<String, String> PROPERTIES =
            Map.of("${cron}", "0 30 * * * *", "${rate}", "PT20M", "${off}", "-");

    /** Methods with one or more schedules. */
    static class Jobs {
        @Scheduled(cron = "0 0 2 * * *", zone = "PST")
        public void oldZone() {}

        @Scheduled(cron = "0 0 2 * * *", zone = "GMT+02:00")
        public void offset() {}

        @Scheduled(cron = "@daily", zone = "UTC")
        public void macro() {}

        @Scheduled(cron = "${cron}", zone = "UTC")
        public void property() {}

        @Scheduled(cron = "${off}")
        public void disabled() {}

        @Scheduled(fixedRateString = "30m")
        public void simple() {}

        @Scheduled(fixedRateString = "${rate}", initialDelayString = "90s")
        public void iso() {}

        @Scheduled(fixedRate = 2, timeUnit = java.util.concurrent.TimeUnit.HOURS, initialDelay = 1)
        public void unit() {}

        @Scheduled(cron = "0 15 * * * *", zone = "UTC")
        @Scheduled(cron = "0 45 * * * *", zone = "UTC")
        public void two() {}

        @Scheduled(cron = "0 15 * * * *", zone = "UTC")
        @Scheduled(fixedDelay = 1000)
        public void mixed() {}

        @Scheduled(cron = "0 15 * * * *", zone = "UTC")
        @Scheduled(fixedRate = 1000, initialDelay = 60_000)
        public void delays() {}

        @Scheduled(cron = "0 15 * * * *", scheduler = "slow")
        @Scheduled(cron = "0 45 * * * *", scheduler = "slow")
        public void ownScheduler() {}

        @Scheduled(fixedDelayString = "5s")
        public void delay() {}

        @Scheduled(initialDelay = 10)
        public void once() {}
    }

    private static SpringSchedule read(String name) throws NoSuchMethodException {
        Method method = Jobs.class.getMethod(name);
        return SpringSchedule.of(method, new Jobs(), text -> PROPERTIES.getOrDefault(text, text));
    }

    @ParameterizedTest
    @CsvSource({
        "oldZone, 2027-03-01T10:00:00Z 2027-03-02T10:00:00Z, 0",
        "offset, 2027-03-02T00:00:00Z 2027-03-03T00:00:00Z, 0",
        "macro, 2027-03-02T00:00:00Z 2027-03-03T00:00:00Z, 0",
        "property, 2027-03-01T01:30:00Z 2027-03-01T02:30:00Z, 0",
        "simple, 2027-03-01T01:30:00Z 2027-03-01T02:00:00Z, 0",
        "iso, 2027-03-01T01:20:00Z 2027-03-01T01:40:00Z, 90",
        "unit, 2027-03-01T02:00:00Z 2027-03-01T04:00:00Z, 3600",
        "two, 2027-03-01T01:15:00Z 2027-03-01T01:45:00Z, 0"
    })
    void slotsAreThoseOfSpring(String method, String slots, long initialDelay) throws Exception {
        SpringSchedule schedule = read(method);
        List<Instant> next = Stream.iterate(
                        schedule.combinedSchedule().next(Instant.parse("2027-03-01T01:00:00Z")),
                        schedule.combinedSchedule()::next)
                .limit(2)
                .toList();
        assertThat(next).hasToString("[" + slots.replace(" ", ", ") + "]");
        assertThat(schedule.initialDelay()).isEqualTo(Duration.ofSeconds(initialDelay));
        assertThat(schedule.hasOtherSchedules()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"ownScheduler, slow", "two,"})
    void missedSlotsHaveSchedulerOfMethod(String name, @Nullable String scheduler) throws Exception {
        Object bean = new Jobs();
        var method = new LeaderOnlyMethod(bean, bean, "jobs", Jobs.class.getMethod(name), null);
        assertThat(new CatchUpTask(method, () -> {}).getQualifier()).isEqualTo(scheduler);
    }

    @ParameterizedTest
    @CsvSource({"delay, true", "ownScheduler, true", "simple, true", "once, false"})
    void oneTimeTaskDoesNotRepeat(String name, boolean repeats) throws Exception {
        assertThat(SpringSchedule.isRecurring(Jobs.class.getMethod(name))).isEqualTo(repeats);
    }

    @ParameterizedTest
    @CsvSource({"disabled, 0, false", "delay, 0, true", "once, 0, true", "mixed, 1, true", "delays, 2, true"})
    void schedulesWithoutFixedTimesHaveNoSlots(String method, int slots, boolean others) throws Exception {
        SpringSchedule schedule = read(method);
        assertThat(schedule.slots()).hasSize(slots);
        assertThat(schedule.hasOtherSchedules()).isEqualTo(others);
    }
}

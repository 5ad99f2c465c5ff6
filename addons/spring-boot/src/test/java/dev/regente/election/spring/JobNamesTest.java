package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.jobs.LeaderOnlyMethod;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests that each job has slots of its own, whatever its class is called. */
class JobNamesTest {
    @TempDir
    Path directory;

    abstract static class Export {
        @Scheduled(cron = "0 0 2 * * *")
        @LeaderOnly
        public void run() {}
    }

    static class Customers extends Export {}

    static class Orders extends Export {}

    static class Old {
        static class Cleanup {
            @Scheduled(fixedRate = 1000)
            @LeaderOnly
            public void run() {}
        }
    }

    static class New {
        static class Cleanup {
            @Scheduled(fixedRate = 1000)
            @LeaderOnly
            public void run() {}
        }
    }

    static class Named {
        @Scheduled(cron = "0 0 2 * * *")
        @LeaderOnly(name = "${job}")
        public void run() {}
    }

    static class One {
        @Bean
        Customers customers() {
            return new Customers();
        }
    }

    static class Several extends One {
        @Bean
        Orders orders() {
            return new Orders();
        }

        @Bean
        Orders returns() {
            return new Orders();
        }

        @Bean
        Old.Cleanup old() {
            return new Old.Cleanup();
        }

        @Bean
        New.Cleanup fresh() {
            return new New.Cleanup();
        }

        @Bean
        Named named() {
            return new Named();
        }

        @Bean
        @Lazy
        Named late() {
            return new Named();
        }
    }

    private String names(Class<?> beans) {
        try (var context = TestContext.start(
                FakeElection.leading(), beans, "regente.slots", directory.toString(), "job", "night")) {
            return context.getBean(LeaderOnlyJobs.class).jobs().stream()
                    .map(LeaderOnlyMethod::name)
                    .sorted()
                    .toList()
                    .toString();
        }
    }

    @Test
    void methodKeepsNameOfItsClassWhileThatIsUnique() {
        assertThat(names(One.class)).isEqualTo("[Export.run]");
    }

    @Test
    void jobsOfSameNameGetNamesOfTheirBeans() {
        assertThat(names(Several.class))
                .isEqualTo("[customers.run, fresh.run, night, old.run, orders.run, returns.run]");
    }

    @Test
    void nameThatWasGivenTwiceIsRefused() {
        try (var context = TestContext.start(
                FakeElection.leading(), Several.class, "regente.slots", directory.toString(), "job", "night")) {
            assertThatThrownBy(() -> context.getBean("late"))
                    .hasStackTraceContaining("two jobs have the name 'night'")
                    .hasStackTraceContaining("of the bean 'named'")
                    .hasStackTraceContaining("of the bean 'late'");
        }
    }
}

package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.spring.internal.config.SettingException;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests which database stores the slots. */
class SlotDatabaseTest {
    private static final List<String> ASKED = new ArrayList<>();

    /** Returns a database that notes its name and fails. */
    private static DataSource database(String name) throws SQLException {
        DataSource database = mock(DataSource.class, name);
        when(database.getConnection()).then(call -> {
            ASKED.add(name);
            throw new SQLException("for the test");
        });
        return database;
    }

    static class Job {
        @Scheduled(cron = "0 0 2 * * *")
        @LeaderOnly
        public void run() {}
    }

    static class Two {
        @Bean
        DataSource archive() throws SQLException {
            return database("archive");
        }

        @Bean
        DataSource orders() throws SQLException {
            return database("orders");
        }

        @Bean
        Job job() {
            return new Job();
        }
    }

    static class OneIsPrimary extends Two {
        @Bean
        @Primary
        @Override
        DataSource orders() throws SQLException {
            return database("orders");
        }
    }

    @Test
    void primaryDatabaseIsUsed() {
        FakeElection election = FakeElection.leading();
        try (var context = TestContext.start(election, OneIsPrimary.class)) {
            context.getBean(LeaderOnlyJobs.class).jobs().get(0).job().runDue(election);
            assertThat(ASKED).containsOnly("orders");
            assertThat(ElectionHealth.checkJobs(context.getBean(LeaderOnlyJobs.class))
                            .details()
                            .toString())
                    .contains("Job.run", "for the test");
        }
    }

    static class InFile {
        static String url;

        @Bean
        HikariDataSource orders() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            return pool;
        }

        @Bean
        Job job() {
            return new Job();
        }
    }

    @Test
    void startIsRefusedUntilAFileOfH2WritesEachCommit(@TempDir Path directory) {
        FakeElection election = FakeElection.leading();
        InFile.url = "jdbc:h2:" + directory.resolve("orders");
        assertThatThrownBy(() -> TestContext.start(election, InFile.class))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("Add ;WRITE_DELAY=0");

        InFile.url += ";WRITE_DELAY=0";
        try (var context = TestContext.start(election, InFile.class)) {
            LeaderOnlyJobs jobs = context.getBean(LeaderOnlyJobs.class);
            jobs.jobs().get(0).job().runDue(election);
            assertThat(ElectionHealth.checkJobs(jobs).details().toString()).doesNotContain("WRITE_DELAY");
        }
    }

    @Test
    void startIsRefusedIfNoDatabaseIsPrimary() {
        assertThatThrownBy(() -> TestContext.start(FakeElection.leading(), Two.class))
                .hasMessageContaining("there are several DataSources: [archive, orders]: mark one as @Primary")
                // Spring Boot would show its own message instead
                .isInstanceOf(SettingException.class)
                .hasNoCause();
    }
}

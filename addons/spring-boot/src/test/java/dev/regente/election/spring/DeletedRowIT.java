package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An operator empties a table while the leader runs. */
class DeletedRowIT {
    private static final List<Instant> SLOTS = new CopyOnWriteArrayList<>();

    @EnableScheduling
    static class Billing {
        @Scheduled(fixedRate = 200)
        @LeaderOnly(name = "billing", catchUp = 1000)
        public void bill() {
            SLOTS.add(CurrentSlot.get().orElseThrow());
        }
    }

    @Test
    void leaderRepeatsNoSlotAndNamesTheRow() {
        try (CapturedLog log = new CapturedLog();
                Instances instances = new Instances()) {
            var context = instances.start(
                    "a",
                    List.of(Instances.Database.class, Instances.ReadyAtOnce.class, Billing.class),
                    Instances.ENDLESS_LEASE);
            await(() -> SLOTS.size() >= 2);
            new JdbcTemplate(context.getBean(DataSource.class)).update("DELETE FROM regente_slots");
            await(() -> log.text().contains("the job's row 'orders:billing' has vanished"));
            int before = SLOTS.size();
            await(() -> SLOTS.size() > before);
            assertThat(SLOTS).doesNotHaveDuplicates();
        }
    }

    static class Transactions {
        @Bean
        PlatformTransactionManager manager(DataSource database) {
            return new DataSourceTransactionManager(database);
        }
    }

    @EnableScheduling
    static class Mail {
        @Scheduled(fixedDelayString = "P1D")
        @LeaderOnly(group = "mail")
        public void send() {}
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fenceSealsAgainOnlyWhileItsTokenLeads(boolean isOfGroup) {
        try (CapturedLog log = new CapturedLog();
                Instances instances = new Instances()) {
            var context = instances.start(
                    "a",
                    List.of(
                            Instances.Database.class,
                            Instances.ReadyAtOnce.class,
                            Transactions.class,
                            FenceAutoConfiguration.class,
                            Mail.class),
                    Instances.ENDLESS_LEASE);
            Election main = context.getBean(Election.class);
            Election group =
                    context.getBean(LeaderOnlyJobs.class).groupElections().get("mail");
            await(() -> main.isLeader() && group.isLeader());
            Election owner = isOfGroup ? group : main;
            (isOfGroup ? main : group).stepDown(Duration.ofMinutes(10));
            await(() -> main.isLeader() != group.isLeader());
            long token = owner.lead().orElseThrow().token();
            JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
            Runnable commit = () -> new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                    .executeWithoutResult(
                            status -> context.getBean(TransactionFence.class).atCommit("orders", token));

            commit.run();
            jdbc.update("DELETE FROM regente_fencing");
            assertThatThrownBy(commit::run).hasMessageContaining("has no row");
            commit.run();
            assertThat(jdbc.queryForList("SELECT token FROM regente_fencing", Long.class))
                    .containsExactly(token);
            await(() -> log.text()
                    .contains("ERROR dev.regente.election.fencing.JdbcGuard - the guard's row 'orders' is missing"));

            owner.stepDown(Duration.ofMinutes(10));
            await(() -> !owner.isLeader());
            jdbc.update("DELETE FROM regente_fencing");
            assertThatThrownBy(commit::run).hasMessageContaining("has no row");
            assertThatThrownBy(commit::run).hasMessageContaining("has no row");
            assertThat(jdbc.queryForList("SELECT token FROM regente_fencing", Long.class))
                    .isEmpty();
        }
    }
}

package dev.regente.applications;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.LeaderElection;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.TransactionFence;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The application of {@link SpringAotIT}, which checks itself and exits. Spring AOT cannot start a nested class. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
@Import({Shop.Reports.class, Shop.Reminders.class, Shop.StatusPage.class, PriceFeed.class})
class Shop {
    public static void main(String[] arguments) {
        try (var shop = SpringApplication.run(Shop.class, arguments)) {
            assertThat(shop).as("the context of generated code").isExactlyInstanceOf(GenericApplicationContext.class);
            Reminders reminders = shop.getBean(StatusPage.class).reminders().getObject();
            await("the injected job runs", reminders::hasRun);
            Reports reports = shop.getBean(Reports.class);
            await("the job commits", () -> reports.count() > 0);
            await("the component runs", shop.getBean(PriceFeed.class)::isRunning);
            long token = shop.getBean(LeaderElection.class).lead().orElseThrow().token();
            assertThat(shop.getBean(PriceFeed.class).token()).isEqualTo(token);
            reports.writeAs(token + 1);
            assertThatThrownBy(() -> reports.writeAs(token)).isInstanceOf(StaleTokenException.class);
        }
    }

    static class Reports {
        private final JdbcTemplate database;
        private final TransactionFence fence;

        Reports(JdbcTemplate database, TransactionFence fence) {
            this.database = database;
            this.fence = fence;
            database.execute("CREATE TABLE reports (id INT)");
        }

        @Scheduled(cron = "* * * * * *")
        @LeaderOnly
        @Transactional
        public void send() {
            fence.atCommit("reports");
            database.update("INSERT INTO reports VALUES (1)");
        }

        @Transactional
        public void writeAs(long token) {
            fence.atCommit("orders", token);
        }

        public int count() {
            return database.queryForObject("SELECT COUNT(*) FROM reports", Integer.class);
        }
    }

    /** A job without other advice, such as a transaction. */
    static class Reminders {
        private volatile boolean hasRun;

        @Scheduled(fixedRate = 1000)
        @LeaderOnly
        public void send() {
            hasRun = true;
        }

        public boolean hasRun() {
            return hasRun;
        }
    }

    /** Injects the job's bean as the manual says. With {@code @Lazy}, the start may fail. */
    record StatusPage(ObjectProvider<Reminders> reminders) {}
}

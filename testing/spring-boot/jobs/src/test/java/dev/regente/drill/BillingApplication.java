package dev.regente.drill;

import com.github.kagkarlsson.scheduler.task.helper.RecurringTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import dev.regente.election.spring.CurrentSlot;
import dev.regente.election.spring.LeaderOnly;
import jakarta.annotation.PostConstruct;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The application of the drill. Its profile chooses the {@link Tool} that calls the billing; each has a file of properties. */
@EnableAutoConfiguration
@Import({
    BillingApplication.Billing.class,
    BillingApplication.WithRegente.class,
    BillingApplication.WithShedLock.class,
    BillingApplication.ShedLockSetup.class,
    BillingApplication.WithDbScheduler.class
})
class BillingApplication {
    /** How long a run works after its write, with the transaction open. */
    static final Duration WORK = Duration.ofMillis(500);

    public static void main(String[] arguments) {
        SpringApplication.run(BillingApplication.class, arguments);
    }

    /** The job, which is the same under all tools. */
    static class Billing {
        @Autowired
        private JdbcTemplate jdbc;

        @Value("${billing.instance}")
        private String instance;

        @Value("${billing.period-seconds}")
        private long periodSeconds;

        /** Opens the pool during the start. Otherwise ShedLock would take its first lock late, and still hold it at the next run. */
        @PostConstruct
        void connect() {
            jdbc.execute("SELECT 1");
        }

        /** Writes the invoice of the period in which this time lies. */
        @Transactional
        public void bill(Instant time) {
            Instant due = Instant.ofEpochSecond(time.getEpochSecond() / periodSeconds * periodSeconds);
            jdbc.update("INSERT INTO invoice (due, instance) VALUES (?, ?)", Timestamp.from(due), instance);
            try {
                Thread.sleep(WORK.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("the billing for " + due + " was interrupted", e);
            }
        }
    }

    @Profile("regente")
    @EnableScheduling
    static class WithRegente {
        @Autowired
        private Billing billing;

        @Scheduled(cron = "${billing.cron}")
        @LeaderOnly(name = "billing", exactlyOnce = true, silenceLimit = "${billing.silence-limit}")
        public void run() {
            billing.bill(CurrentSlot.get().orElseThrow());
        }
    }

    @Profile("shedlock")
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "${billing.lock-for}")
    static class ShedLockSetup {
        @Bean
        LockProvider lockProvider(DataSource database) {
            return new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                    .withJdbcTemplate(new JdbcTemplate(database))
                    .usingDbTime()
                    .build());
        }
    }

    @Profile("shedlock")
    static class WithShedLock {
        @Autowired
        private Billing billing;

        @Scheduled(cron = "${billing.cron}")
        @SchedulerLock(name = "billing", lockAtLeastFor = "${billing.lock-for}")
        public void run() {
            LockAssert.assertLocked();
            // Spring does not tell a method when it was due, and its timer may fire a moment early.
            billing.bill(Instant.now().plusMillis(50));
        }
    }

    @Profile("db-scheduler")
    static class WithDbScheduler {
        @Bean
        RecurringTask<Void> billingTask(Billing billing, @Value("${billing.cron}") String cron) {
            return Tasks.recurring("billing", Schedules.cron(cron))
                    .execute((task, context) -> billing.bill(context.getExecution().executionTime));
        }
    }
}

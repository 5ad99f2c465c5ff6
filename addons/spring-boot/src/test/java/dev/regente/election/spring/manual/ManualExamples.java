package dev.regente.election.spring.manual;

import dev.regente.election.LeaderElection;
import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.CurrentSlot;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.LeadershipEvent;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Examples of the manual, for the compiler to check. Nothing calls them. */
@SuppressWarnings({"FutureReturnValueIgnored", "UnusedVariable"})
abstract class ManualExamples {
    interface Outbox {
        void send();
    }

    static final class Invoices {
        Invoices(LeaderElection election, Path file) {}

        Invoices(LeaderElection election) {}

        @EventListener
        void begin(LeadershipEvent.Elected event) {}

        void write() {}
    }

    abstract void report(Instant slot);

    void job(DataSource database, LeaderElection election, ScheduledExecutorService executor) {
        ScheduledJob report = ScheduledJob.of(
                "nightly-report",
                Schedule.every(Duration.ofDays(1), Duration.ofHours(2)),
                SlotStore.inDatabase(database),
                (slot, token) -> report(slot));
        executor.scheduleWithFixedDelay(() -> report.runDue(election), 0, 1, TimeUnit.SECONDS);
    }

    void lock(DataSource database, LeaderElection election, Outbox outbox) throws Exception {
        JobLock lock = JobLock.of("outbox", SlotStore.inDatabase(database));
        lock.run(election::isLeader, outbox::send);
    }

    void testJob(HourlyBilling billing) {
        CurrentSlot.runAs(Instant.parse("2027-01-04T10:00:00Z"), billing::bill);
    }

    void fake(Path file) {
        FakeElection election = FakeElection.leading();
        new Invoices(election, file).write();
        election.follow(2);
        election.lead(9).loseLeadAfter(1);
    }
}

@SpringBootApplication
@EnableScheduling
class Orders {}

@Component
class NightlyReports {
    @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
    @LeaderOnly
    void nightly() {}
}

@Component
class HourlyBilling {
    private final JdbcTemplate jdbc = new JdbcTemplate();

    @Scheduled(cron = "0 0 * * * *", zone = "UTC")
    @LeaderOnly(name = "billing", exactlyOnce = true)
    void bill() {
        Instant hour = CurrentSlot.get().orElseThrow();
        jdbc.update("INSERT INTO invoice (billed_for) VALUES (?)", Timestamp.from(hour));
    }
}

@Component
class Reports {
    @Scheduled(cron = "*/10 * * * * *")
    @LeaderOnly
    void send() {
        System.out.println("one instance runs this");
    }
}

@Component
@LeaderOnly
class PriceFeed implements SmartLifecycle {
    @Override
    public void start() {}

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
        return false;
    }
}

@Component
class Newsletters {
    @Scheduled(cron = "0 * * * * *")
    @LeaderOnly(group = "mail")
    void send() {}
}

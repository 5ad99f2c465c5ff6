package dev.regente.election.spring.manual;

import dev.regente.election.LeaderElection;
import dev.regente.election.spring.CurrentSlot;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.LeadershipEvent;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import java.time.Instant;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.stereotype.Component;

/** Later examples of the pages, for the compiler to check. Nothing calls them. */
@SuppressWarnings("UnusedVariable")
abstract class ManualExamples {
    static final class Invoices {
        Invoices(LeaderElection election, Path file) {}

        Invoices(LeaderElection election) {}

        @EventListener
        void begin(LeadershipEvent.Elected event) {}

        void write() {}
    }

    interface HourlyBilling {
        void bill();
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

package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static dev.regente.support.Concurrently.runOnThreads;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.billing.BillingApplication;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Runs the first example of each page on Spring. {@code PageExamplesTest} keeps the texts equal. */
class SpringExamplesIT {
    static final List<String> RAN = new CopyOnWriteArrayList<>();

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=300000";
    private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""));

    /** Named one by one, because this module has the health indicators of both Spring Boot 3 and 4 on its class path. */
    @Import(Instances.Application.class)
    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        TransactionAutoConfiguration.class,
        FenceAutoConfiguration.class
    })
    static class Application {}

    @EnableScheduling
    static class Scheduling {}

    private ConfigurableApplicationContext start(Class<?>... sources) {
        jdbc.execute("CREATE TABLE invoice (billed_for TIMESTAMP WITH TIME ZONE, process BIGINT)");
        return new SpringApplicationBuilder(sources)
                .sources(Application.class)
                .properties("spring.boot.enableautoconfiguration=false")
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=orders", "spring.datasource.url=" + url)
                .properties("regente.database=true", "regente.bind=127.0.0.1:0", Instances.ENDLESS_LEASE)
                .properties("regente.fence-timeout=2m")
                .run();
    }

    private void awaitInvoice() {
        await(() -> !jdbc.queryForList("SELECT * FROM invoice").isEmpty());
    }

    @Test
    void overdueJobsRunAndAFencedTransactionCommits() throws Exception {
        for (String job : List.of("NightlyReports.nightly", "Newsletters.send", "billing")) {
            SlotStore.inDatabase(jdbc.getDataSource())
                    .inCluster("orders")
                    .replace(job, null, new Slot(Instant.now().minus(Duration.ofHours(25)), 1, true));
        }
        jdbc.execute("CREATE TABLE orders AS SELECT X AS id, FALSE AS shipped FROM SYSTEM_RANGE(0, 3)");
        try (var context = start(
                Scheduling.class, NightlyReports.class, Newsletters.class, HourlyBilling.class, Shipments.class)) {
            await(() -> RAN.containsAll(List.of("nightly", "mail")), RAN::toString);
            awaitInvoice();
            runOnThreads(4, context.getBean(Shipments.class)::ship);
        }
        assertThat(jdbc.queryForObject("SELECT EVERY(shipped) FROM orders", Boolean.class))
                .isTrue();
    }

    @Test
    @SuppressWarnings("try")
    void tutorialBills() {
        try (var context = start(BillingApplication.class)) {
            awaitInvoice();
        }
        assertThat(jdbc.queryForList("SELECT process FROM invoice", Long.class))
                .containsOnly(ProcessHandle.current().pid());
    }
}

@Component
class NightlyReports {
    @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
    @LeaderOnly
    void nightly() {
        SpringExamplesIT.RAN.add("nightly");
    }
}

class Newsletters {
    @Scheduled(cron = "0 * * * * *")
    @LeaderOnly(group = "mail")
    void send() {
        SpringExamplesIT.RAN.add("mail");
    }
}

class HourlyBilling {
    private final JdbcTemplate jdbc;

    HourlyBilling(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Scheduled(cron = "0 0 * * * *", zone = "UTC")
    @LeaderOnly(name = "billing", exactlyOnce = true)
    void bill() {
        Instant hour = CurrentSlot.get().orElseThrow();
        jdbc.update("INSERT INTO invoice (billed_for) VALUES (?)", Timestamp.from(hour));
    }
}

@Service
class Shipments {
    private final TransactionFence fence;
    private final JdbcTemplate jdbc;

    Shipments(TransactionFence fence, JdbcTemplate jdbc) {
        this.fence = fence;
        this.jdbc = jdbc;
    }

    @Transactional
    public void ship(long order) {
        fence.atCommit("orders");
        jdbc.update("UPDATE orders SET shipped = TRUE WHERE id = ?", order);
    }
}

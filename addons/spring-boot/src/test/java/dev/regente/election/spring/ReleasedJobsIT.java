package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.KubeApiServer;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.h2.tools.RunScript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Continues from what releases stored for the jobs below. The only instance of 0.4.0 was elected twice, and was killed during a run of each
 * job. The files are never generated again.
 */
class ReleasedJobsIT {
    @TempDir
    Path directory;

    record Run(Instant slot, long token) {}

    @EnableScheduling
    static class Jobs {
        final Map<String, Run> firstRuns = new ConcurrentHashMap<>();

        @Scheduled(cron = "* * * * * *")
        @LeaderOnly(name = "billing", repeatInterrupted = true, silenceLimit = "1s")
        public void bill() {
            record("billing");
        }

        @Scheduled(cron = "* * * * * *")
        @LeaderOnly(name = "mail", group = "mail", repeatInterrupted = true, silenceLimit = "1s")
        public void mail() {
            record("mail");
        }

        @Scheduled(fixedDelay = 200)
        @LeaderOnly(name = "outbox", silenceLimit = "1s")
        public void poll() {
            record("outbox");
        }

        void record(String job) {
            firstRuns.putIfAbsent(
                    job,
                    new Run(CurrentSlot.get().orElse(null), CurrentToken.get().orElseThrow()));
        }

        public Map<String, Run> firstRuns() {
            return firstRuns;
        }
    }

    private String released(String name) throws Exception {
        try (InputStream in = getClass().getResourceAsStream("/released/" + name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static void assertContinues(Jobs jobs, String interruptedSlot) throws Exception {
        await(() -> jobs.firstRuns().size() == 3);
        assertThat(jobs.firstRuns().values()).allMatch(run -> run.token() > 2, "has a new token");
        assertThat(jobs.firstRuns().get("billing").slot()).isEqualTo(interruptedSlot);
        assertThat(jobs.firstRuns().get("mail").slot()).isEqualTo(interruptedSlot);
    }

    @Test
    void rowsOfJobsAndGroupsAreRead() throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID();
        try (Connection open = DriverManager.getConnection(url);
                Instances instances = new Instances()) {
            RunScript.execute(open, new StringReader(released("0.4/tables.sql")));
            assertContinues(
                    instances
                            .start(
                                    "new",
                                    List.of(Jobs.class, Instances.Database.class),
                                    "url=" + url,
                                    "regente.lease=3s")
                            .getBean(Jobs.class),
                    "2026-12-26T12:02:53Z");
        }
    }

    @EnableScheduling
    static class Billing {
        private final JdbcTemplate jdbc;

        Billing(DataSource database) {
            jdbc = new JdbcTemplate(database);
        }

        @Bean
        static DataSourceTransactionManager manager(DataSource database) {
            return new DataSourceTransactionManager(database);
        }

        @Scheduled(fixedRateString = "P365D")
        @LeaderOnly(name = "billing", exactlyOnce = true, silenceLimit = "1s")
        public void bill() {
            jdbc.update(
                    "INSERT INTO invoice VALUES (?)",
                    CurrentSlot.get().orElseThrow().toEpochMilli());
        }
    }

    /** Release 0.5.0 had billed the slots 52 and 53 since 1970, and was killed in the transaction of the next one. */
    @Test
    void exactlyOnceJobRepeatsItsOpenSlotAndCatchesUp() throws Exception {
        long period = Duration.ofDays(365).toMillis();
        List<Long> due = LongStream.rangeClosed(52, Instant.now().toEpochMilli() / period)
                .mapToObj(number -> number * period)
                .toList();
        String url = "jdbc:h2:mem:" + UUID.randomUUID();
        try (Connection open = DriverManager.getConnection(url);
                Instances instances = new Instances()) {
            RunScript.execute(open, new StringReader(released("0.5/exactly-once.sql")));
            instances.start("new", List.of(Billing.class, Instances.Database.class), "url=" + url, "regente.lease=3s");
            Supplier<List<Long>> invoices = () -> DedicatedConnectionsIT.jdbc(url)
                    .queryForList("SELECT slot_millis FROM invoice ORDER BY 1", Long.class);
            await(() -> invoices.get().contains(due.get(due.size() - 1)), invoices);
            assertThat(invoices.get()).isEqualTo(due);
        }
    }

    /** The server gives each object a new uid. An election's Lease names its own, so that a copy is noticed, and gets the new one. */
    private static void restore(KubeApiServer server, String leases) throws Exception {
        server.runKubectlWithInput(leases, "create", "-f", "-");
        for (String election : List.of("orders", "orders-job-groups.mail")) {
            String uid = server.runKubectl("get", "lease", election, "-o", "jsonpath={.metadata.uid}");
            String lease = server.runKubectl("get", "lease", election, "-o", "json");
            server.runKubectlWithInput(lease.replaceAll("[0-9a-f]{8}-[0-9a-f-]{27}", uid), "replace", "-f", "-");
        }
    }

    @Test
    void kubernetesLeasesAreRead() throws Exception {
        try (KubeApiServer server = KubeApiServer.start(directory);
                Instances instances = new Instances()) {
            restore(server, released("0.4/leases.json"));
            assertContinues(
                    instances
                            .start(
                                    "new",
                                    List.of(Jobs.class),
                                    "regente.database=false",
                                    "regente.kubernetes=true",
                                    "KUBECONFIG=" + directory.resolve("kubeconfig"))
                            .getBean(Jobs.class),
                    "2026-12-26T12:03:11Z");
        }
    }
}

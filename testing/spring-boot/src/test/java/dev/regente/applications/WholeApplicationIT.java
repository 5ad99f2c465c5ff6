package dev.regente.applications;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.LeaderElection;
import dev.regente.election.spring.CurrentSlot;
import dev.regente.election.spring.CurrentToken;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.TransactionFence;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Two instances of a web application that uses all parts of the starter, as the manual describes them. */
class WholeApplicationIT {
    private static final List<Class<?>> BEANS = List.of(Jobs.class, Billing.class, PriceFeed.class, KafkaListenerIT.Orders.class);
    private static final String COMMANDS = "management.endpoint.election.access=unrestricted";
    static final String[] PROPERTIES = {
        "spring.main.web-application-type=servlet",
        "server.address=127.0.0.1",
        "server.port=0",
        "management.endpoint.health.show-details=always",
        "management.endpoint.health.probes.enabled=true",
        "management.endpoint.health.group.liveness.include=livenessState,electionLive",
        "management.endpoint.health.group.readiness.include=readinessState,electionReady",
        "management.endpoints.web.exposure.include=health,election,metrics"
    };

    private final HttpClient http = HttpClient.newHttpClient();

    static class Jobs {
        private final JdbcTemplate database;
        private final TransactionFence fence;
        private final String instance;

        Jobs(JdbcTemplate database, TransactionFence fence, @Value("${instance}") String instance) {
            this.database = database;
            this.fence = fence;
            this.instance = instance;
            database.execute(
                    "CREATE TABLE IF NOT EXISTS runs (job VARCHAR, instance VARCHAR, slot VARCHAR, token BIGINT)");
        }

        public void note(String job) {
            String slot = CurrentSlot.get().map(Object::toString).orElse(null);
            database.update(
                    "INSERT INTO runs VALUES (?, ?, ?, ?)",
                    job,
                    instance,
                    slot,
                    CurrentToken.get().orElseThrow());
        }

        @Scheduled(cron = "* * * * * *")
        @LeaderOnly(name = "report")
        public void report() {
            note("report");
        }

        @Scheduled(fixedDelay = 200)
        @LeaderOnly
        @Transactional
        public void poll() {
            fence.atCommit("runs");
            note("poll");
        }

        @Scheduled(fixedRate = 500)
        @LeaderOnly(group = "mail")
        public void mail() {
            note("mail");
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @LeaderOnly(name = "rare")
        public void rare() {
            note("rare");
        }
    }

    /** A bean of its own, because Kubernetes cannot record an exactly-once job. */
    static class Billing {
        private final Jobs jobs;

        Billing(Jobs jobs) {
            this.jobs = jobs;
        }

        @Scheduled(cron = "* * * * * *")
        @LeaderOnly(exactlyOnce = true)
        public void bill() {
            jobs.note("bill");
        }
    }

    @Test
    void allWorkMovesWithTheLeadership() throws Exception {
        try (Instances instances = new Instances(Kafka.shared())) {
            String[] properties = Stream.concat(Stream.of(PROPERTIES), Stream.of(COMMANDS)).toArray(String[]::new);
            var a = instances.startLeader("a", BEANS, properties);
            var b = instances.start("b", BEANS, properties);
            checkLeader(instances, "a", a, b);
            awaitRun(a, "mail", "%");
            assertThat(get(a, "metrics/regente.job.run")).contains("\"report\"");
            assertThat(post(b, "election/rare")).contains("\"done\":false");
            post(a, "election/rare");
            awaitRun(a, "rare", "a");
            assertThat(post(b, "election/rare/skip?slot=2026-03-01T10:00:00Z")).contains("can be skipped");

            await("a transfer", () -> post(a, "election").matches("(?s).*(\"done\":true|did-not-take-over).*"));
            checkLeader(instances, "b", b, a);

            JdbcTemplate database = a.getBean(JdbcTemplate.class);
            assertThat(database.queryForList("SELECT job || slot FROM runs WHERE slot IS NOT NULL", String.class))
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
            assertThat(instances.journal.handled).containsExactly("a: for a", "b: for b");
        }
    }

    @Test
    void endpointRefusesCommandsByDefault() throws Exception {
        try (Instances instances = new Instances(Kafka.shared())) {
            var a = instances.startLeader("a", BEANS, PROPERTIES);
            for (String command : List.of("", "/rare", "/Billing.bill/skip?slot=2026-03-01T10:00:00Z")) {
                assertThat(post(a, "election" + command)).contains("\"done\":false", COMMANDS);
            }
            awaitRun(a, "report", "a");
            assertThat(a.getBean(JdbcTemplate.class).queryForList("SELECT job FROM runs", String.class)).doesNotContain("rare");
            assertThat(get(a, "election")).contains("\"isLeader\":true");
        }
    }

    private void checkLeader(
            Instances instances,
            String name,
            ConfigurableApplicationContext leader,
            ConfigurableApplicationContext follower)
            throws Exception {
        await("the component runs", leader.getBean(PriceFeed.class)::isRunning);
        assertThat(leader.getBean(PriceFeed.class).token())
                .isEqualTo(leader.getBean(LeaderElection.class).leadership().term());
        assertThat(follower.getBean(PriceFeed.class).isRunning()).isFalse();
        instances.send("for " + name);
        instances.journal.awaitHandled("for " + name);
        awaitRun(leader, "report", name);
        awaitRun(leader, "bill", name);
        awaitRun(leader, "poll", name);
        assertThat(get(leader, "election")).contains("\"isLeader\":true", "\"report\"", "\"nextSlot\"", "\"mail\"");
        for (var instance : List.of(leader, follower)) {
            await("readiness", () -> get(instance, "health/readiness/electionReady")
                    .contains("\"UP\""));
            assertThat(get(instance, "health/liveness/electionLive")).contains("\"UP\"");
            assertThat(get(instance, "health/electionJobs")).contains("\"UP\"");
        }
    }

    private static void awaitRun(ConfigurableApplicationContext context, String job, String instance) {
        await(job + " runs on " + instance, () -> !context.getBean(JdbcTemplate.class)
                .queryForList("SELECT job FROM runs WHERE job = ? AND instance LIKE ?", job, instance)
                .isEmpty());
    }

    private String get(ConfigurableApplicationContext instance, String path) throws Exception {
        return http.send(request(instance, path).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private String post(ConfigurableApplicationContext instance, String path) throws Exception {
        HttpRequest request = request(instance, path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static HttpRequest.Builder request(ConfigurableApplicationContext instance, String path) {
        String port = instance.getEnvironment().getProperty("local.server.port");
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + path));
    }

    static class DroppingListener {
        @KafkaListener(id = "orders", topics = "${queue}")
        @LeaderOnly
        public void on(String message) {}
    }

    static class HiddenComponent {
        @Bean
        @Lazy
        Object prices(LeaderElection election) {
            return new PriceFeed(election);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void mistakesThatLoseWorkAreReported(CapturedOutput output) throws Exception {
        try (Instances instances = new Instances(Kafka.shared())) {
            assertThatThrownBy(() -> instances.start("a", List.of(DroppingListener.class), "regente.listeners="))
                    .rootCause()
                    .hasMessageContainingAll("DroppingListener.on is a message listener", "regente.listeners");
            var a = instances.start("a", List.of(HiddenComponent.class), "regente.listeners=");
            a.getBean("prices");
            await("the warning", () -> output.toString().contains("the @LeaderOnly bean 'prices' is created after"));
        }
    }
}

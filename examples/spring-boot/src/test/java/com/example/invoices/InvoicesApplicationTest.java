package com.example.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.regente.election.Election;
import dev.regente.election.Leadership;
import dev.regente.election.spring.LeadershipEvent;
import dev.regente.kit.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;

/** Two instances in one JVM: one writes invoices, and the other takes over after a hand-off. */
class InvoicesApplicationTest {
    @TempDir
    Path directory;

    private final BlockingQueue<LeadershipEvent> events = new LinkedBlockingQueue<>();
    private ConfigurableApplicationContext first;
    private ConfigurableApplicationContext second;

    @BeforeEach
    void start() throws Exception {
        String peers = FreePorts.peers(2);
        first = start(1, peers);
        second = start(2, peers);
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    private ConfigurableApplicationContext start(int node, String peers) {
        ApplicationListener<PayloadApplicationEvent<LeadershipEvent>> listener =
                event -> events.add(event.getPayload());
        return new SpringApplicationBuilder(InvoicesApplication.class)
                .listeners(listener)
                .run(
                        "--regente.node=" + node,
                        "--regente.peers=" + peers,
                        // so that a pause of a busy machine does not change the leader
                        "--regente.lease=2m",
                        "--regente.timeout=20s",
                        "--regente.data=" + directory.resolve("n" + node),
                        "--regente.slots=" + directory.resolve("slots"),
                        "--invoices.file=" + directory.resolve("invoices.txt"),
                        "--invoices.cron=* * * * * *",
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--spring.jmx.enabled=false");
    }

    @Test
    void otherInstanceTakesOverAfterHandOff() throws Exception {
        Leadership leadership = first.getBean(Election.class).awaitLeader(Duration.ofMinutes(5));
        ConfigurableApplicationContext leader = leadership.self() ? first : second;
        ConfigurableApplicationContext follower = leadership.self() ? second : first;
        assertThat(next(LeadershipEvent.Elected.class).lead().token()).isEqualTo(leadership.term());
        awaitInvoice(leadership.term());
        assertThat(get(follower, "health/readiness")).contains("\"UP\"").contains("\"leader\"");
        // the endpoint leaves the last slot out while its store is slow
        await().atMost(Duration.ofMinutes(5))
                .until(() -> get(leader, "election").contains("\"lastSlot\""));
        assertThat(get(leader, "election")).contains("\"Invoices.write\"", "\"nextSlot\"");
        HttpRequest transfer = HttpRequest.newBuilder(uri(leader, "election"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(transfer, HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("the endpoint is read-only");

        // of two voters, none can lead alone: the lead is handed off while both run, once the other application is
        // ready
        await().atMost(Duration.ofMinutes(5))
                .until(() -> leader.getBean(Election.class).handOff().get().done()
                        || follower.getBean(Election.class).isLeader());
        long token = next(LeadershipEvent.Elected.class).lead().token();
        assertThat(token).isGreaterThan(leadership.term());
        assertThat(follower.getBean(Election.class).isLeader()).isTrue();
        awaitInvoice(token);
        assertThat(Files.readAllLines(directory.resolve("invoices.txt"))).isSorted();
    }

    private <T extends LeadershipEvent> T next(Class<T> type) throws InterruptedException {
        while (true) {
            LeadershipEvent event = events.poll(5, TimeUnit.MINUTES);
            if (type.isInstance(event)) {
                return type.cast(event);
            }
            assertThat(event).isNotNull();
        }
    }

    private void awaitInvoice(long token) {
        Path file = directory.resolve("invoices.txt");
        await().atMost(Duration.ofMinutes(5))
                .until(() -> Files.exists(file) && Files.readString(file).contains("token " + token + ","));
    }

    private static URI uri(ConfigurableApplicationContext instance, String endpoint) {
        String port = instance.getEnvironment().getProperty("local.server.port");
        return URI.create("http://127.0.0.1:" + port + "/actuator/" + endpoint);
    }

    private static String get(ConfigurableApplicationContext instance, String endpoint) throws Exception {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri(instance, endpoint)).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}

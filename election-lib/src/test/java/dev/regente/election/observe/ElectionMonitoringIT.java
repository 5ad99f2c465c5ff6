package dev.regente.election.observe;

import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.SingleNode;
import dev.regente.election.kernel.Explanation;
import dev.regente.support.HttpAnswer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Monitors a cluster of one node over HTTP and JMX, with counters and with the flight recorder of the JDK. */
class ElectionMonitoringIT {
    @TempDir
    Path directory;

    private final Counters counters = new Counters();
    private final CountDownLatch elected = new CountDownLatch(1);
    private Election election;

    @BeforeEach
    void start() throws Exception {
        election = nodeBuilder().metrics(counters).build().start();
        assertThat(elected.await(5, TimeUnit.MINUTES)).isTrue();
    }

    private ElectionBuilder nodeBuilder() {
        return SingleNode.builder("orders")
                .instanceName("orders-0")
                .data(directory.resolve("n1"))
                .onLeaderChanged(now -> elected.countDown());
    }

    @AfterEach
    void stop() {
        election.close();
    }

    private static HttpAnswer call(ElectionHttp http, String method, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + http.address().getPort() + path);
        return HttpAnswer.send(method, uri, Map.of(), "");
    }

    private static HttpAnswer get(ElectionHttp http, String path) throws Exception {
        return call(http, "GET", path);
    }

    @Test
    void httpEndpointReportsStateOfNode() throws Exception {
        try (ElectionHttp http = ElectionHttp.start(election, counters, 0)) {
            assertThat(http.address().getAddress().isLoopbackAddress()).isTrue();
            assertThat(get(http, "/live").statusCode()).isEqualTo(200);
            assertThat(get(http, "/live").body()).isEqualTo("This node [orders-0] is the leader (token 1).\n");
            assertThat(get(http, "/ready").statusCode()).isEqualTo(200);
            assertThat(get(http, "/leader").body())
                    .startsWith("{\"node\":1,\"leader\":1,\"term\":1,\"isLeader\":true,\"token\":1,\"hearsay\":false,"
                            + "\"since\":\"2");
            assertThat(get(http, "/token").body()).isEqualTo("1\n");
            assertThat(get(http, "/explain").body())
                    .startsWith("{\"key\":\"leads\",\"details\":{\"token\":\"1\",\"remainingMillis\":");
            HttpAnswer metrics = get(http, "/metrics");
            assertThat(metrics.contentType()).isEqualTo("text/plain; version=0.0.4; charset=utf-8");
            assertThat(metrics.body())
                    .contains(
                            "regente_is_leader{cluster=\"orders\",node=\"1\"} 1\n",
                            "regente_term{cluster=\"orders\",node=\"1\"} 1\n",
                            "regente_elections_total{cluster=\"orders\",node=\"1\",cause=\"start\"} 1\n",
                            "regente_leads_total{cluster=\"orders\",node=\"1\"} 1\n",
                            "regente_clock_offset_seconds{cluster=\"orders\",node=\"1\",clock=\"n1\"} 0\n");
            assertThat(get(http, "/").statusCode()).isEqualTo(404);
            assertThat(get(http, "/live/x").statusCode()).isEqualTo(404);
            assertThat(call(http, "POST", "/live").statusCode()).isEqualTo(405);
            HttpAnswer head = call(http, "HEAD", "/leader");
            assertThat(head.statusCode()).isEqualTo(200);
            assertThat(head.body()).isEmpty();

            election.close();
            assertThat(get(http, "/live").statusCode()).isEqualTo(503);
            assertThat(get(http, "/live").body()).isEqualTo("This node has been shut down.\n");
            assertThat(get(http, "/ready").statusCode()).isEqualTo(503);
            assertThat(get(http, "/token").statusCode()).isEqualTo(503);
            assertThat(get(http, "/leader").body()).contains("\"leader\":null", "\"isLeader\":false", "\"since\":null");
        }
    }

    @Test
    void readinessSaysWhyThereIsNoLeader() throws Exception {
        try (ServerSocket silentPeer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Election alone = SingleNode.builder("pair")
                        .peers("2=127.0.0.1:" + silentPeer.getLocalPort())
                        .data(directory.resolve("alone"))
                        .build()
                        .start();
                ElectionHttp http = ElectionHttp.start(alone, counters, 0)) {
            await(() -> alone.explain().detail(Explanation.NON_VOTING).isPresent());
            assertThat(get(http, "/ready").body())
                    .startsWith("No leader: 1 of 2 voters is reachable, and 2 are needed.");
        }
    }

    @Test
    void invalidAndSlowClientsDoNotBlockOthers() throws Exception {
        try (ElectionHttp http = ElectionHttp.start(election, counters, 0)) {
            try (Socket invalid = new Socket(
                            http.address().getAddress(), http.address().getPort());
                    Socket slow = new Socket(
                            http.address().getAddress(), http.address().getPort())) {
                invalid.getOutputStream().write("\u0000\u0001 no http\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                slow.getOutputStream().write("GET /live HTT".getBytes(StandardCharsets.US_ASCII));
                assertThat(get(http, "/live").statusCode()).isEqualTo(200);
            }
        }
    }

    @Test
    void portInUseIsReported() throws IOException {
        try (ElectionHttp http = ElectionHttp.start(election, counters, 0)) {
            assertThatThrownBy(() -> ElectionHttp.start(
                            election, counters, http.address().getPort()))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void jmxReportsAndControlsElection() throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        ObjectName name = new ObjectName("dev.regente:type=Election,cluster=\"orders\",node=1");
        try (ElectionJmx jmx = ElectionJmx.register(election)) {
            assertThat(new ObjectName(jmx.name())).isEqualTo(name);
            assertThat(server.getAttribute(name, "Leader")).isEqualTo(1);
            assertThat(server.getAttribute(name, "Leading")).isEqualTo(true);
            assertThat(server.getAttribute(name, "Token")).isEqualTo(1L);
            assertThat(server.getAttribute(name, "Cluster")).isEqualTo("orders");
            assertThat((String) server.getAttribute(name, "Explanation")).startsWith("leads, token=1");
            assertThat((long) server.getAttribute(name, "RemainingMillis"))
                    .isBetween(SingleNode.LEASE.toMillis() / 2, SingleNode.LEASE.toMillis());
            assertThat((String[]) server.getAttribute(name, "Advice"))
                    .containsExactly(
                            "the cluster has only 1 voter, so it stops when that node fails: list at least 3 for production");
            assertThat(server.invoke(name, "handOff", new Object[] {0}, new String[] {"int"}))
                    .asString()
                    .startsWith("not done: ");
            server.invoke(name, "stepDown", new Object[] {60_000L}, new String[] {"long"});
            awaitState(election, each -> !each.isLeader());
            assertThat(server.getAttribute(name, "Token")).isEqualTo(0L);
            assertThatThrownBy(() -> ElectionJmx.register(election)).hasMessageStartingWith("cannot register this");
        }
        assertThat(server.isRegistered(name)).isFalse();
    }

    @Test
    void countersFollowElection() throws Exception {
        await(() -> counters.extensions() >= 3);
        assertThat(counters.writes()).isPositive();
        election.close();
        assertThat(counters.endedLeads()).isEqualTo(java.util.Map.of("closed", 1L));
        assertThat(counters.leads()).isEqualTo(1);
    }

    @Test
    void flightRecorderContainsElectionEvents() throws Exception {
        election.close();
        Path file = directory.resolve("recording.jfr");
        try (Recording recording = new Recording()) {
            recording.start();
            CountDownLatch again = new CountDownLatch(1);
            try (Election second = nodeBuilder()
                    .metrics(new JfrMetrics(1))
                    .onElected(lead -> again.countDown())
                    .build()
                    .start()) {
                assertThat(again.await(5, TimeUnit.MINUTES)).isTrue();
                assertThat(second.isLeader()).isTrue();
            }
            recording.stop();
            recording.dump(file);
        }
        List<RecordedEvent> events = RecordingFile.readAllEvents(file).stream()
                .filter(event -> event.getEventType().getName().startsWith("dev.regente."))
                .toList();
        assertThat(events.stream()
                        .map(event -> event.getEventType().getName().substring("dev.regente.".length()))
                        .toList())
                .contains("ElectionBegan", "Elected", "Revoked", "RecordDurable");
        RecordedEvent end = events.stream()
                .filter(event -> event.getEventType().getName().endsWith(".Revoked"))
                .findFirst()
                .orElseThrow();
        assertThat(end.getString("reason")).isEqualTo("CLOSED");
        assertThat(end.getInt("node")).isEqualTo(1);
        assertThat(end.getDuration("tenure")).isPositive();
    }
}

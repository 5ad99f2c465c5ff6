package dev.regente.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.cli.sales.RealCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of the cluster page to a demonstration with fake servers. */
class DemoServerIT {
    private final HttpClient http = HttpClient.newHttpClient();

    private static DemoServer serve(FakeCluster cluster) throws Exception {
        return new DemoServer(
                cluster, new BackgroundSeller(cluster), new ElectionReplay(new NodeTraceReader(List.of())));
    }

    private HttpResponse<String> send(DemoServer server, String method, String path, String origin) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.address() + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (!origin.isEmpty()) {
            request.header("Origin", origin);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private JsonNode figures(DemoServer server) throws Exception {
        return new ObjectMapper().readTree(send(server, "GET", "sales", "").body());
    }

    @Test
    void noSaleIsLostWhenCoordinatorIsKilledAndReturns() throws Exception {
        try (FakeCluster cluster = new FakeCluster(false);
                DemoServer server = serve(cluster)) {
            assertThat(figures(server).path("acknowledged").asInt()).isZero();
            send(server, "POST", "sales?sells=true", "");
            RealCluster.await(
                    "sales", () -> figures(server).path("acknowledged").asInt() > 2);

            assertThat(send(server, "POST", "kill?node=3", "").statusCode()).isEqualTo(202);
            assertThat(cluster.isRunning(3)).isFalse();
            RealCluster.await(
                    "the next coordinator", () -> figures(server).path("waits").size() == 1);
            assertThat(send(server, "POST", "start?node=3", "").statusCode()).isEqualTo(202);
            assertThat(cluster.isRunning(3)).isTrue();
            // The page polls every node, and a fake node takes over only after that.
            http.send(
                    HttpRequest.newBuilder(URI.create(cluster.address(3) + "/api/cluster"))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
            RealCluster.await(
                    "the first one again", () -> figures(server).path("waits").size() == 2);

            JsonNode count = figures(server).path("count");
            assertThat(count.path("of").asInt()).isGreaterThan(2);
            assertThat(count.path("lost").asInt()).isZero();
            assertThat(count.path("doubled").asInt()).isZero();
            assertThat(send(server, "POST", "sales?sells=false", "").body()).contains("\"sells\":false");
        }
    }

    @Test
    void lostSaleIsCounted() throws Exception {
        try (FakeCluster cluster = new FakeCluster(true);
                DemoServer server = serve(cluster)) {
            send(server, "POST", "sales?sells=true", "");
            RealCluster.await(
                    "a loss", () -> figures(server).path("count").path("lost").asInt() == 1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET, sales, http://127.0.0.1:1, 403",
        "GET, sales, null, 403",
        "GET, other, '', 404",
        "DELETE, sales, '', 404",
        "POST, start?node=9, '', 400",
        "POST, kill?node=9, '', 400",
        "GET, election?token=x, '', 400",
        "GET, election?token=7, '', 404",
        "GET, election?token=7&lang=pt, '', 404",
        "GET, messages?token=7, '', 200"
    })
    void otherOriginsAndInvalidRequestsAreRejected(String method, String path, String origin, int status)
            throws Exception {
        try (FakeCluster cluster = new FakeCluster(false);
                DemoServer server = serve(cluster)) {
            assertThat(send(server, method, path, origin).statusCode()).isEqualTo(status);
            String page = cluster.address(2).toString();
            assertThat(send(server, "GET", "sales", page).headers().firstValue("Access-Control-Allow-Origin"))
                    .contains(page);
        }
    }
}

package dev.regente.sales.http;

import static dev.regente.sales.http.HttpFixture.ANA;
import static dev.regente.sales.http.HttpFixture.JOAO;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.http.HttpFixture.Answer;
import dev.regente.sales.http.access.RateLimit;
import dev.regente.sales.http.access.RequestLimits;
import dev.regente.sales.http.exchange.Problem;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients above their request rate get status 429 with Retry-After; others are not affected. */
class RequestLimitsIT {
    @TempDir
    Path dir;

    private static Optional<RateLimit> rate(String text) {
        return Optional.of(RateLimit.parse(text));
    }

    private HttpFixture server(RequestLimits limits) {
        return new HttpFixture(dir, HttpFixture.settings(Optional.empty(), limits));
    }

    private static void assertTooMany(Answer answer, String whose) {
        assertThat(answer.status()).isEqualTo(429);
        assertThat(answer.reason()).isEqualTo("too-many-requests");
        assertThat(answer.outcome()).isEqualTo("not-done");
        assertThat(answer.detail()).contains(whose);
        assertThat(answer.response().headers().firstValue("Retry-After").orElse(""))
                .matches("[1-9][0-9]*");
        assertThat(answer.response().headers().firstValue("Content-Type").orElse(""))
                .startsWith(Problem.TYPE);
    }

    @Test
    void sessionAboveItsRateIsLimitedAndOthersAreNot() throws Exception {
        try (HttpFixture server =
                server(new RequestLimits(rate("1/m:3"), Optional.empty(), Optional.empty(), Optional.empty()))) {
            String ana = server.logIn(ANA);
            String joao = server.logIn(JOAO);
            // the first request makes the session known, and is not counted
            for (int i = 0; i < 4; i++) {
                assertThat(server.get("/api/stores", ana).status()).isEqualTo(200);
            }
            Answer refused = server.post("/api/sales", ana, HttpFixture.sale("a", "martins-1", "1"));
            assertTooMany(refused, "with this session");
            assertThat(server.get("/api/sales/a", joao).reason()).isEqualTo("unknown-sale");
            assertThat(server.get("/api/stores", joao).status()).isEqualTo(200);
            assertThat(metrics(server)).contains("regente_http_limited_total{limit=\"session\"} 1.0");
            assertThat(metrics(server)).contains("regente_refusals_total{reason=\"too-many-requests\"} 1.0");
        }
    }

    @Test
    void requestsWithInvalidSessionCountAgainstAddress() {
        try (HttpFixture server =
                server(new RequestLimits(rate("1000/s"), rate("1/m:5"), Optional.empty(), Optional.empty()))) {
            String ana = server.logIn(ANA);
            assertThat(server.get("/api/stores", ana).status()).isEqualTo(200);
            for (int i = 0; i < 3; i++) {
                assertThat(server.get("/api/stores", "made-up-" + i).status()).isEqualTo(401);
            }
            assertTooMany(server.get("/api/stores", "made-up-3"), "from this address");
            assertTooMany(server.get("/api/cluster", null), "from this address");
            assertThat(server.get("/api/stores", ana).status())
                    .as("a known session goes on")
                    .isEqualTo(200);
            assertThat(server.get("/health/live", null).status())
                    .as("a supervisor is always answered")
                    .isEqualTo(200);
        }
    }

    @Test
    void requestsWithEndedSessionCountAgainstAddress() {
        try (HttpFixture server =
                server(new RequestLimits(rate("1000/s"), rate("1/m:4"), Optional.empty(), Optional.empty()))) {
            String ana = server.logIn(ANA);
            assertThat(server.get("/api/stores", ana).status()).isEqualTo(200);
            assertThat(server.send("DELETE", "/api/session", ana, null).status())
                    .isEqualTo(200);
            assertThat(server.get("/api/stores", ana).status()).isEqualTo(401);
            assertThat(server.get("/api/stores", ana).status()).isEqualTo(401);
            assertThat(server.get("/api/stores", ana).status()).isEqualTo(401);
            assertTooMany(server.get("/api/stores", ana), "from this address");
        }
    }

    @Test
    void loginsHaveTheirOwnLimit() {
        try (HttpFixture server =
                server(new RequestLimits(Optional.empty(), Optional.empty(), rate("1/m:2"), Optional.empty()))) {
            server.logIn(ANA);
            assertThat(server.post("/api/session", null, HttpFixture.login(JOAO, "wrong"))
                            .status())
                    .isEqualTo(401);
            assertTooMany(server.post("/api/session", null, HttpFixture.login(JOAO, "demo")), "to log in");
            assertThat(server.get("/api/cluster", null).status()).isEqualTo(200);
        }
    }

    @Test
    void otherAuthorizationSchemeDoesNotPreventLogin() {
        try (HttpFixture server =
                server(new RequestLimits(rate("20/s"), rate("20/s"), rate("20/s"), Optional.empty()))) {
            Answer answer = server.send(HttpRequest.newBuilder(server.uri("/api/session"))
                    .header("Authorization", "Basic YTpi")
                    .POST(HttpRequest.BodyPublishers.ofString(HttpFixture.login(ANA, "demo")))
                    .build());
            assertThat(answer.status()).isEqualTo(200);
        }
    }

    @Test
    void everyRouteExceptHealthDescribesItsLimit() throws Exception {
        try (InputStream in = SalesHttp.class.getResourceAsStream("openapi.json")) {
            JsonNode paths = new ObjectMapper().readTree(in).path("paths");
            TreeSet<String> missing = new TreeSet<>();
            paths.properties()
                    .forEach(path -> path.getValue().properties().forEach(method -> {
                        boolean described = method.getValue().path("responses").has("429");
                        if (described == path.getKey().startsWith("/health/")) {
                            missing.add(method.getKey() + " " + path.getKey());
                        }
                    }));
            assertThat(paths.size()).isGreaterThan(20);
            assertThat(missing).isEmpty();
        }
    }

    private static String metrics(HttpFixture server) throws Exception {
        return server.client
                .send(HttpRequest.newBuilder(server.uri("/metrics")).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void sessionOrTrailingSlashDoesNotBypassLoginLimit() {
        try (HttpFixture server =
                server(new RequestLimits(rate("1000/s"), Optional.empty(), rate("1/m:2"), Optional.empty()))) {
            String ana = server.logIn(ANA);
            assertThat(server.get("/api/stores", ana).status()).isEqualTo(200);
            String login = HttpFixture.login(JOAO, "demo");
            assertThat(server.post("/api/session", ana, login).status()).isEqualTo(200);
            assertTooMany(server.post("/api/session", ana, login), "to log in");
            assertTooMany(server.post("/api/session/", null, login), "to log in");
            assertTooMany(
                    server.post("/api/session/password", ana, "{\"current\": \"demo\", \"password\": \"other\"}"),
                    "to log in");
            assertThat(server.get("/api/stores", ana).status()).isEqualTo(200);
        }
    }
}

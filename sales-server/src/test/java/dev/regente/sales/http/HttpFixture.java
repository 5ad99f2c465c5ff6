package dev.regente.sales.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.election.tls.ServerTls;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.http.access.PasswordHasher;
import dev.regente.sales.http.access.RequestLimits;
import dev.regente.sales.http.exchange.JsonBody;
import dev.regente.sales.http.node.AccountRules;
import dev.regente.sales.http.node.DemoControls;
import dev.regente.sales.http.node.RecentElectionEvents;
import dev.regente.sales.http.node.RouteContext;
import dev.regente.sales.log.LocalLog;
import dev.regente.sales.table.ShopCurrency;
import dev.regente.support.ClusterTimes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** An HTTP server with a log of one node, the sample data, and a clock that tests set. */
public final class HttpFixture implements AutoCloseable {
    public static final int BCRYPT_COST = 4;
    static final RequestLimits UNLIMITED =
            new RequestLimits(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    public static final AccountRules OPEN = new AccountRules(false, true, true);
    /** No stall ends the wait of a request for a coordinator. */
    static final Duration MAX_HOLD = ClusterTimes.ENDLESS.maxHold();

    static final String JOAO = "12345678901";
    static final String ANA = "45678901234";
    static final String LUCAS = "56789012345";

    public final SalesDataReader store;
    public final LocalLog log;
    public final ManualClock clock = new ManualClock();
    final SalesHttp http;
    final HttpClient client;
    private final String scheme;
    public final RecentElectionEvents recentEvents = new RecentElectionEvents();
    volatile Optional<String> unhealthy = Optional.empty();

    /** A wall clock that stands still until a test sets it. */
    public static final class ManualClock extends Clock {
        volatile Instant now = Instant.parse("2026-03-01T12:00:00Z");

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    public HttpFixture(Path dir) {
        this(dir, false);
    }

    HttpFixture(Path dir, boolean checkDigits) {
        this(dir, new AccountRules(checkDigits, true, true), settings(Optional.empty(), UNLIMITED));
    }

    /** With other rules for accounts. */
    HttpFixture(Path dir, AccountRules accounts, HttpSettings web) {
        this(
                SalesDatabase.open(dir.resolve("sales.db"), "n1"),
                accounts,
                web,
                clientBuilder().build());
    }

    /** With HTTPS or limits. */
    HttpFixture(Path dir, HttpSettings web) {
        this(dir, web, clientBuilder().build());
    }

    /** With HTTPS or limits, and this client. */
    HttpFixture(Path dir, HttpSettings web, HttpClient client) {
        this(SalesDatabase.open(dir.resolve("sales.db"), "n1"), OPEN, web, client);
    }

    private HttpFixture(SalesDatabase own, AccountRules accounts, HttpSettings web, HttpClient client) {
        this(own, new LocalLog(own), accounts, web, client, Optional.empty());
    }

    /** With the controls of a demonstration. */
    HttpFixture(Path dir, DemoControls demo) {
        this(SalesDatabase.open(dir.resolve("sales.db"), "n1"), demo);
    }

    private HttpFixture(SalesDatabase own, DemoControls demo) {
        this(
                own,
                new LocalLog(own),
                OPEN,
                settings(Optional.empty(), UNLIMITED),
                clientBuilder().build(),
                Optional.of(demo));
    }

    /** With any store. */
    HttpFixture(SalesDataReader data, LocalLog dataLog) {
        this(
                data,
                dataLog,
                OPEN,
                settings(Optional.empty(), UNLIMITED),
                clientBuilder().build(),
                Optional.empty());
    }

    private HttpFixture(
            SalesDataReader data,
            LocalLog dataLog,
            AccountRules accounts,
            HttpSettings web,
            HttpClient caller,
            Optional<DemoControls> demo) {
        client = caller;
        scheme = web.tls().isPresent() ? "https" : "http";
        store = data;
        log = dataLog;
        log.submit(CommandCodec.encode(DemoData.createLoadCommandWithFixedDates(
                        PasswordHasher.hashBlocking(BCRYPT_COST, DemoData.PASSWORD))))
                .toCompletableFuture()
                .join();
        RouteContext services = new RouteContext(
                store,
                log,
                clock,
                ZoneId.of("America/Sao_Paulo"),
                ShopCurrency.DEFAULT,
                Duration.ofHours(8),
                accounts,
                BCRYPT_COST,
                recentEvents,
                demo);
        http = SalesHttp.start(web, services, () -> unhealthy);
    }

    /** On a free port of the loopback address. */
    static HttpSettings settings(Optional<ServerTls.Source> tls, RequestLimits limits) {
        return new HttpSettings("127.0.0.1", 0, "127.0.0.1", tls, Optional.empty(), limits, List.of(), false, MAX_HOLD);
    }

    /** Builds a client that uses HTTP/1.1. */
    static HttpClient.Builder clientBuilder() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofMinutes(1));
    }

    URI uri(String path) {
        return URI.create(scheme + "://127.0.0.1:" + http.port() + path);
    }

    record Answer(int status, JsonNode json, HttpResponse<String> response) {
        String reason() {
            return json.path("reason").asText();
        }

        String detail() {
            return json.path("detail").asText();
        }

        String outcome() {
            return json.path("outcome").asText();
        }
    }

    Answer send(String method, String path, String token, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(path))
                .timeout(Duration.ofMinutes(5))
                .method(
                        method,
                        body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return send(request.build());
    }

    Answer send(HttpRequest request) {
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            String text = response.body();
            JsonNode json = text.startsWith("{") ? JsonBody.JSON.readTree(text) : JsonBody.JSON.createObjectNode();
            return new Answer(response.statusCode(), json, response);
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    Answer get(String path, String token) {
        return send("GET", path, token, null);
    }

    Answer post(String path, String token, String body) {
        return send("POST", path, token, body);
    }

    /** Logs a sample user in and returns the token. */
    String logIn(String cpf) {
        Answer answer = post("/api/session", null, login(cpf, "demo"));
        if (answer.status() != 200) {
            throw new AssertionError(answer.json());
        }
        return answer.json().get("token").textValue();
    }

    static String login(String cpf, String password) {
        return "{\"cpf\": \"" + cpf + "\", \"password\": \"" + password + "\"}";
    }

    static String sale(String id, String store, String amount) {
        return "{\"id\": \"" + id + "\", \"store\": \"" + store + "\", \"amount\": \"" + amount + "\"}";
    }

    @Override
    public void close() {
        http.close();
        log.close();
        store.close();
    }
}

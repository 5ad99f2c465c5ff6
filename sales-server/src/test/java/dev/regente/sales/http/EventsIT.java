package dev.regente.sales.http;

import static dev.regente.sales.http.HttpFixture.ANA;
import static dev.regente.sales.http.HttpFixture.JOAO;
import static dev.regente.sales.http.HttpFixture.LUCAS;
import static dev.regente.sales.http.HttpFixture.sale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.NodeId;
import dev.regente.sales.domain.ImportVoidingRules;
import dev.regente.sales.http.exchange.JsonBody;
import dev.regente.support.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The event stream, over a real socket. */
class EventsIT {
    @TempDir
    Path dir;

    private HttpFixture server;
    private String ana;

    @BeforeEach
    void start() {
        server = new HttpFixture(dir);
        ana = server.logIn(ANA);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private record Event(String id, String name, JsonNode data) {}

    /** Reads the event stream. Each line, also a heartbeat, checks a deadline. */
    private static final class Stream implements AutoCloseable {
        private final InputStream body;
        private final BufferedReader lines;
        private final long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);

        Stream(InputStream body) {
            this.body = body;
            this.lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
        }

        Event next(String name) throws IOException {
            String id = "";
            String event = "";
            while (true) {
                assertThat(System.nanoTime() - deadline)
                        .as("still waiting for the event %s", name)
                        .isNegative();
                String line = lines.readLine();
                if (line == null) {
                    throw new IOException("the stream ended");
                } else if (line.startsWith("id: ")) {
                    id = line.substring(4);
                } else if (line.startsWith("event: ")) {
                    event = line.substring(7);
                } else if (line.startsWith("data: ") && event.matches(name)) {
                    return new Event(id, event, JsonBody.JSON.readTree(line.substring(6)));
                } else if (line.isEmpty()) {
                    id = "";
                    event = "";
                }
            }
        }

        @Override
        public void close() throws IOException {
            body.close();
        }
    }

    private HttpResponse<InputStream> open(String token, String lastId) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri("/api/events"));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        if (lastId != null) {
            request.header("Last-Event-ID", lastId);
        }
        return server.client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    private void record(String id) {
        assertThat(server.post("/api/sales", ana, sale(id, "martins-1", "1")).status())
                .isEqualTo(201);
    }

    @Test
    void managerReceivesSalesAndMissedOnesAfterReconnect() throws Exception {
        String manager = server.logIn(LUCAS);
        String last;
        try (Stream stream = new Stream(open(manager, null).body())) {
            record("live-1");
            Event sale = stream.next("sale");
            assertThat(sale.data().path("id").asText()).isEqualTo("live-1");
            last = sale.id();
        }
        record("missed-1");
        record("missed-2");
        try (Stream stream = new Stream(open(manager, last).body())) {
            assertThat(stream.next("sale").data().path("id").asText()).isEqualTo("missed-1");
            assertThat(stream.next("sale").data().path("id").asText()).isEqualTo("missed-2");
        }
    }

    @Test
    void clusterAndElectionEventsArePublicButSalesAreForManagers() throws Exception {
        String seller = server.logIn(JOAO);
        try (Stream stream = new Stream(open(null, null).body())) {
            JsonNode cluster = stream.next("cluster").data();
            assertThat(cluster.path("leader").asInt()).isEqualTo(1);
            assertThat(cluster.path("nodes").get(0).path("lag").asInt()).isZero();
            record("unseen");
            server.recentEvents.add(new ElectionEvent(
                    ElectionEvent.Kind.SUSPECT, NodeId.of(2), 7, false, "silent", null, 0, 1_700_000_000_000L));
            server.log.follow(null);
            assertThat(stream.next("election").data().path("kind").asText()).isEqualTo("suspect");
            JsonNode after = stream.next("cluster").data();
            while (!after.path("leader").isNull()) {
                after = stream.next("cluster").data();
            }
            assertThat(after.path("serving").asBoolean()).isFalse();
        }
        assertThat(open(seller, null).statusCode()).isEqualTo(403);
        assertThat(open(null, "x").statusCode()).isEqualTo(400);
    }

    @Test
    void numberOfListenersIsLimited() throws Exception {
        List<InputStream> open = new ArrayList<>();
        int refused = 0;
        for (int i = 0; i < 70; i++) {
            HttpResponse<InputStream> response = open(null, null);
            if (response.statusCode() == 429) {
                refused++;
            }
            open.add(response.body());
        }
        assertThat(refused).isEqualTo(6);
        for (InputStream body : open) {
            body.close();
        }
        // The server notices a closed connection when it writes to it.
        AtomicInteger sales = new AtomicInteger();
        Await.await("a free place", () -> {
            record("wake-" + sales.incrementAndGet());
            HttpResponse<InputStream> response = open(null, null);
            response.body().close();
            return response.statusCode() == 200;
        });
    }

    @Test
    void streamEndsWithItsSession() throws Exception {
        String manager = server.logIn(LUCAS);
        try (Stream stream = new Stream(open(manager, null).body())) {
            record("before");
            assertThat(stream.next("sale").data().path("id").asText()).isEqualTo("before");
            assertThat(server.send("DELETE", "/api/session", manager, null).status())
                    .isEqualTo(200);
            record("after");
            assertThatThrownBy(() -> stream.next("sale")).hasMessage("the stream ended");
        }
    }

    @Test
    void reconnectBeforeFirstSaleMissesNone() throws Exception {
        String manager = server.logIn(LUCAS);
        String last;
        try (Stream stream = new Stream(open(manager, null).body())) {
            last = stream.next("cluster").id();
        }
        record("missed");
        try (Stream stream = new Stream(open(manager, last).body())) {
            assertThat(stream.next("sale").data().path("id").asText()).isEqualTo("missed");
        }
    }

    private void voidSale(String id, String manager) {
        assertThat(server.post("/api/sales/" + id + "/void", manager, "{\"reason\": \"typed twice\"}")
                        .status())
                .isEqualTo(200);
    }

    private static void assertSale(Event event, String id, boolean voided) {
        assertThat(event.data().path("id").asText()).isEqualTo(id);
        assertThat(event.data().path("voided").asBoolean()).as(id).isEqualTo(voided);
    }

    @Test
    void voidedSalesAreSentAlsoAfterReconnect() throws Exception {
        String manager = server.logIn(LUCAS);
        record("old");
        String last;
        try (Stream stream = new Stream(open(manager, null).body())) {
            stream.next("cluster");
            voidSale("old", manager);
            Event voided = stream.next("sale");
            assertSale(voided, "old", true);
            last = voided.id();
        }
        record("missed-1");
        record("missed-2");
        voidSale("missed-1", manager);
        try (Stream stream = new Stream(open(manager, last).body())) {
            assertSale(stream.next("sale"), "missed-1", false);
            assertSale(stream.next("sale"), "missed-2", false);
            assertSale(stream.next("sale"), "missed-1", true);
            voidSale("missed-2", manager);
            assertSale(stream.next("sale"), "missed-2", true);
        }
    }

    /** A client that knows only the number of a sale receives the current state of the later ones. */
    @Test
    void streamResumesFromSaleNumber() throws Exception {
        String manager = server.logIn(LUCAS);
        record("first");
        record("second");
        voidSale("first", manager);
        long before = server.store.read(view -> view.queryLastSequenceNumber()) - 2;
        try (Stream stream = new Stream(open(manager, Long.toString(before)).body())) {
            assertSale(stream.next("sale"), "first", true);
            assertSale(stream.next("sale"), "second", false);
            voidSale("second", manager);
            assertSale(stream.next("sale"), "second", true);
        }
    }

    @Test
    void eachStepOfVoidingOrRestoringAnImportIsAnnounced() throws Exception {
        String manager = server.logIn(LUCAS);
        for (int from = 0; from <= ImportVoidingRules.STEP; from += 500) {
            List<String> sales = IntStream.range(from, from + 500)
                    .mapToObj(i -> sale("s" + i, "martins-1", "1"))
                    .toList();
            String batch = "{\"id\": \"b" + from + "\", \"import\": \"i\", \"file\": \"f\", \"sales\": " + sales + "}";
            assertThat(server.post("/api/batches", ana, batch).status()).isEqualTo(201);
        }
        String reason = "{\"reason\": \"wrong\"}";
        String before;
        try (Stream stream = new Stream(open(manager, null).body())) {
            before = stream.next("cluster").id();
            for (String step : List.of("void", "void", "restore", "restore")) {
                assertThat(server.post("/api/imports/i/" + step, manager, reason)
                                .json()
                                .path("changed")
                                .asInt())
                        .isPositive();
                assertThat(stream.next("skipped").data()).hasToString("{\"sales\":0}");
            }
            for (String id : List.of("alone-1", "alone-2")) {
                record(id);
                assertThat(stream.next("sale|skipped").name()).isEqualTo("sale");
                server.post("/api/sales/" + id + "/void", manager, reason);
                assertThat(stream.next("sale|skipped").name()).isEqualTo("sale");
            }
        }
        try (Stream stream = new Stream(open(manager, before).body())) {
            assertThat(stream.next("sale|skipped").name()).isEqualTo("skipped");
        }
    }
}

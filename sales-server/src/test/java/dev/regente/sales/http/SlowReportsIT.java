package dev.regente.sales.http;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.database.EndlessReports;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.database.SharedDatabase;
import dev.regente.sales.log.LocalLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow reports delay nothing else, and end when their clients leave. */
class SlowReportsIT {
    private final AtomicInteger running = new AtomicInteger();

    private HttpFixture start(Path directory, boolean isShared) {
        if (isShared) {
            PostgresFixture.start();
            return PostgresFixture.open(
                    SharedDatabase.open(PostgresFixture.url() + "&socketTimeout=600", "test"),
                    store -> new EndlessReports(store, running));
        }
        SalesDatabase store = SalesDatabase.open(directory.resolve("sales.db"), "n1");
        return new HttpFixture(new EndlessReports(store, running), new LocalLog(store));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void salesPassReportsAndAbandonedReportsEnd(boolean isShared, @TempDir Path one, @TempDir Path two)
            throws Exception {
        try (HttpFixture server = start(one, isShared);
                HttpFixture follower = new HttpFixture(two)) {
            follower.log.follow(server.uri("/"));
            String manager = server.logIn(HttpFixture.LUCAS);
            for (HttpFixture asked : List.of(server, follower)) {
                List<Socket> clients = new ArrayList<>();
                for (int i = 0; i < 15; i++) {
                    String request = "GET /api/reports/"
                            + List.of("payments", "customers", "best-seller").get(i % 3)
                            + "?store=martins-1&forward=true HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer "
                            + manager + "\r\n\r\n";
                    clients.add(new Socket(InetAddress.getLoopbackAddress(), asked.http.port()));
                    clients.get(i).getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                }
                await("four reports run", () -> running.get() >= 4);

                String seller = server.logIn(HttpFixture.ANA);
                String sale = HttpFixture.sale("s" + asked.http.port(), "martins-1", "1")
                        .replace("}", ", \"payment\": \"pix\"}");
                assertThat(server.post("/api/sales", seller, sale).status()).isEqualTo(201);
                assertThat(server.get("/api/sales", seller).status()).isEqualTo(200);
                assertThat(server.get("/api/reports/best-seller", manager).status())
                        .isEqualTo(200);
                assertThat(running).hasValue(4);

                for (Socket client : clients) {
                    client.close();
                }
                assertThat(server.get("/api/reports/payments", manager).status())
                        .isEqualTo(200);
                await("all reports have ended", () -> running.get() == 0);
            }
        }
    }

    private static Socket askForPayments(HttpFixture node, String token, String filter) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), node.http.port());
        client.setSoTimeout(300_000);
        String request = "GET /api/reports/payments?forward=true" + filter
                + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\nAuthorization: Bearer " + token + "\r\n\r\n";
        client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    @Test
    void reportsOutlastTheIdleAndForwardingTimeoutsAndOneTooManyIsRefused(@TempDir Path one, @TempDir Path two)
            throws Exception {
        try (HttpFixture server = start(one, true);
                HttpFixture follower = new HttpFixture(two)) {
            follower.log.follow(server.uri("/"));
            String manager = server.logIn(HttpFixture.LUCAS);
            List<Socket> endless = new ArrayList<>();
            for (HttpFixture asked : List.of(server, server, follower, follower)) {
                endless.add(askForPayments(asked, manager, "&store=martins-1"));
            }
            await("four reports run", () -> running.get() == 4);
            long pastTimeouts = System.nanoTime() + TimeUnit.SECONDS.toNanos(31);
            List<Socket> waiting = new ArrayList<>();
            for (int i = 0; i < 2001; i++) {
                waiting.add(askForPayments(i < 2 ? follower : server, manager, ""));
            }
            await("one is refused", () -> waiting.stream().anyMatch(SlowReportsIT::hasAnswer));
            String sale = HttpFixture.sale("beside", "martins-1", "1");
            assertThat(server.post("/api/sales", server.logIn(HttpFixture.ANA), sale)
                            .status())
                    .isEqualTo(201);
            TimeUnit.NANOSECONDS.sleep(pastTimeouts - System.nanoTime());

            assertThat(endless).noneMatch(SlowReportsIT::hasAnswer);
            assertThat(running).hasValue(4);
            for (Socket client : endless) {
                client.close();
            }
            List<String> answers = new ArrayList<>();
            for (Socket client : waiting) {
                try (client) {
                    answers.add(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
                }
            }
            answers.removeIf(answer -> answer.startsWith("HTTP/1.1 200"));
            assertThat(answers).singleElement().asString().contains("HTTP/1.1 503", "\"busy\"");
        }
    }

    private static boolean hasAnswer(Socket client) {
        try {
            return client.getInputStream().available() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void reportPastTheDatabasesTimeLimitNamesTheCauseAndFreesItsConnection() {
        PostgresFixture.start();
        try (HttpFixture server =
                PostgresFixture.open(PostgresFixture.database(), store -> new EndlessReports(store, running, 50))) {
            String manager = server.logIn(HttpFixture.LUCAS);
            for (int i = 0; i <= SalesDataReader.CONNECTIONS; i++) {
                assertThat(server.get("/api/reports/payments?store=martins-1", manager)
                                .reason())
                        .isEqualTo("timeout");
            }
            assertThat(server.get("/api/reports/payments", manager).status()).isEqualTo(200);
        }
    }
}

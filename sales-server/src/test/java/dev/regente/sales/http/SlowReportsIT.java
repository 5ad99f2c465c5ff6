package dev.regente.sales.http;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.database.EndlessReports;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.database.SharedDatabase;
import dev.regente.sales.log.LocalLog;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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
}

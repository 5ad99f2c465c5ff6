package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.http.HttpFixture.Answer;
import dev.regente.sales.http.node.DemoControls;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that pages of other sites cannot use a visitor's browser to change anything on the server. */
class OriginsIT {
    @TempDir
    Path dir;

    /** Sends what a browser would send, with any {@code Host} and {@code Origin}; returns the status line and body. */
    private static String send(HttpFixture server, String request, String host, String origin, String body)
            throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.http.port())) {
            String text = request + " HTTP/1.1\r\nHost: " + host.replace("PORT", "" + server.http.port())
                    + "\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: " + body.length()
                    + (origin.isEmpty() ? "" : "\r\nOrigin: " + origin.replace("PORT", "" + server.http.port()))
                    + "\r\n\r\n" + body;
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static final String ACCOUNT = "{\"cpf\": \"%s\", \"name\": \"Eva\", \"birthYear\": 1980,"
            + " \"password\": \"secret\", \"role\": \"seller\"}";

    /** Opening accounts and logging in need no session, so any page could send them. */
    @Test
    void foreignPageChangesNothing() throws IOException {
        try (HttpFixture server = new HttpFixture(dir)) {
            server.log.advertise(URI.create("https://Sales.example.org:443/"));
            String login = HttpFixture.login(HttpFixture.ANA, "demo");
            String[][] cases = {
                // host, origin, expected status
                {"127.0.0.1:PORT", "https://evil.example", "403"},
                {"127.0.0.1:PORT", "null", "403"},
                {"127.0.0.1:PORT", "http://127.0.0.1:1", "403"},
                // the owner of the name lets it mean this machine
                {"evil.example:PORT", "http://evil.example:PORT", "403"},
                {"sales.example.org", "http://sales.example.org", "403"},
                {"127.0.0.1:PORT", "http://127.0.0.1:PORT", "200"},
                {"localhost:PORT", "http://localhost:PORT", "200"},
                {"[::1]:PORT", "http://[::1]:PORT", "200"},
                {"till:PORT", "http://till:PORT", "200"},
                // a proxy that ends TLS, with and without the name that the visitor used
                {"shop.example.org", "https://shop.example.org", "200"},
                {"127.0.0.1:PORT", "https://sales.example.org", "200"},
                {"127.0.0.1:PORT", "", "200"},
            };
            for (String[] one : cases) {
                String answer = send(server, "POST /api/session", one[0], one[1], login);
                assertThat(answer).as(one[0] + " from " + one[1]).startsWith("HTTP/1.1 " + one[2]);
            }
            assertThat(send(server, "POST /api/users", "127.0.0.1:PORT", "https://evil.example", ACCOUNT))
                    .contains("foreign-origin")
                    .contains("--advertise");
            assertThat(send(server, "GET /api/cluster", "127.0.0.1:PORT", "https://evil.example", ""))
                    .startsWith("HTTP/1.1 200")
                    .doesNotContain("Access-Control-Allow-Origin");
        }
    }

    @Test
    void onlyThisMachineSteersDemonstration() throws IOException {
        DemoControls demo = new DemoControls(
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                Optional.empty(),
                List.of(URI.create("http://127.0.0.1:9/")));
        try (HttpFixture server = new HttpFixture(dir, demo)) {
            for (String request : new String[] {"POST /api/demo/restart?node=2", "POST /api/demo/restart/?node=2"}) {
                assertThat(send(server, request, "127.0.0.1:PORT", "https://evil.example", ""))
                        .startsWith("HTTP/1.1 403")
                        .contains("foreign-origin");
                for (String origin : new String[] {"http://evil.example:PORT", ""}) {
                    assertThat(send(server, request, "evil.example:PORT", origin, ""))
                            .startsWith("HTTP/1.1 403")
                            .contains("foreign-host");
                }
                for (String origin : new String[] {"", "http://127.0.0.1:PORT", "http://127.0.0.1:9"}) {
                    assertThat(send(server, request, "127.0.0.1:PORT", origin, ""))
                            .startsWith("HTTP/1.1 202");
                }
            }
            Answer own = server.get("/api/demo", null);
            assertThat(own.status()).isEqualTo(200);
        }
    }
}

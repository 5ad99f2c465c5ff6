package dev.regente.election.fencing;

import static dev.regente.support.Concurrently.runOnThreads;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.regente.support.HttpAnswer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The example of {@code docs/library/fencing.md} for a resource behind HTTP. */
class FencingHeaderIT {
    private final FencingGuard guard = new MemoryGuard("the mailbox");
    private final List<String> stored = new CopyOnWriteArrayList<>();
    private final ExecutorService handlers = Executors.newCachedThreadPool();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/mail", this::handle);
        server.setExecutor(handlers);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        handlers.shutdown();
    }

    private int sendAsLeader(long token, String body) throws Exception {
        Map<String, String> headers = new HashMap<>();
        headers.put(FencingHeader.NAME, FencingHeader.format(token));
        return HttpAnswer.send("POST", mailUri(), headers, body).statusCode();
    }

    private URI mailUri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/mail");
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        int status;
        String header = exchange.getRequestHeaders().getFirst(FencingHeader.NAME);
        try {
            guard.run(FencingHeader.parse(header), () -> stored.add(body));
            status = 204;
        } catch (IllegalArgumentException e) {
            status = header == null ? FencingHeader.MISSING_STATUS : 400;
        } catch (StaleTokenException e) {
            status = FencingHeader.STALE_STATUS;
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    @Test
    void staleTokenIsRejectedOverHttp() {
        assertThat(send("3", "first")).isEqualTo(204);
        assertThat(send("4", "second")).isEqualTo(204);
        assertThat(send("3", "late")).isEqualTo(412);
        assertThat(send("four", "nonsense")).isEqualTo(400);
        assertThat(send(null, "nobody")).isEqualTo(428);
        assertThat(stored).containsExactly("first", "second");
    }

    @Test
    void threadsOfOneLeaderAreAllAccepted() throws Exception {
        runOnThreads(3, thread -> assertThat(sendAsLeader(3, "mail " + thread)).isEqualTo(204));
        assertThat(stored).containsExactlyInAnyOrder("mail 0", "mail 1", "mail 2");
    }

    private int send(String token, String body) {
        try {
            return HttpAnswer.send(
                            "POST", mailUri(), token == null ? Map.of() : Map.of(FencingHeader.NAME, token), body)
                    .statusCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}

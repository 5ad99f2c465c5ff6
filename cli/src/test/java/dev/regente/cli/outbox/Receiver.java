package dev.regente.cli.outbox;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.regente.election.fencing.FencingHeader;
import dev.regente.election.fencing.MemoryGuard;
import dev.regente.election.fencing.StaleTokenException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Records each row that a relay sends under a current token. It answers late, so that most faults hit a running step. */
final class Receiver implements AutoCloseable {
    private static final long ANSWER_MILLIS = 20;

    final List<Long> rows = new CopyOnWriteArrayList<>();
    final MemoryGuard guard = new MemoryGuard();
    volatile boolean isDown;

    private final HttpServer server;

    Receiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(isDown ? 503 : receive(exchange), -1);
            }
        });
        server.start();
    }

    private int receive(HttpExchange exchange) {
        try {
            guard.run(
                    FencingHeader.parse(exchange.getRequestHeaders().getFirst(FencingHeader.NAME)),
                    () -> rows.add(Long.parseLong(exchange.getRequestHeaders().getFirst("Idempotency-Key"))));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ANSWER_MILLIS));
            return 204;
        } catch (StaleTokenException e) {
            return FencingHeader.STALE_STATUS;
        }
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.routing.RequestForwarder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;

/** Crosses the hour that a forwarded report may take. A negative extra time leaves only its last two seconds. */
class ForwardingTimeoutIT {
    private static final String PATH = "/api/reports/payments";

    @Test
    void reportThatASilentCoordinatorHoldsForAnHourMayBeRetried() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        Server follower = new Server(new InetSocketAddress(loopback, 0));
        CompletableFuture<ClientExchange> received = new CompletableFuture<>();
        follower.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                return received.complete(new ClientExchange(request, response, null, null));
            }
        });
        follower.start();
        RequestForwarder forwarder = new RequestForwarder(
                follower.getThreadPool(),
                Optional.empty(),
                Optional.empty(),
                false,
                1,
                Map.of(PATH, Duration.ofSeconds(2).minusHours(1)));
        try (ServerSocket coordinator = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, follower.getURI().getPort())) {
            client.getOutputStream()
                    .write(("GET " + PATH + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            ClientExchange exchange = received.get(1, TimeUnit.MINUTES);
            exchange.setBody(new byte[0]);

            Throwable failure = forwarder
                    .forward(exchange, URI.create("http://127.0.0.1:" + coordinator.getLocalPort()), () -> false)
                    .handle((none, thrown) -> Problem.unwrapCause(thrown))
                    .get(1, TimeUnit.MINUTES);

            assertThat(failure).isInstanceOfSatisfying(Problem.class, problem -> {
                assertThat(problem.status()).isEqualTo(503);
                assertThat(problem.retryAfterSeconds()).isPositive();
            });
        } finally {
            follower.stop();
        }
    }
}

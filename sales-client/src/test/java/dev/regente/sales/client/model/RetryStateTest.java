package dev.regente.sales.client.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the table of faulty nodes, which the pages share, in virtual time. */
class RetryStateTest {
    private static final NodeAddress A = NodeAddress.parse("http://127.0.0.1:1");
    private static final NodeAddress B = NodeAddress.parse("http://127.0.0.1:2");
    private static final long SECOND = 1_000_000_000;

    static Stream<Arguments> rows() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/retries.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" +\\| ", -1))
                .filter(row -> !row[4].equals("-"))
                .map(row -> Arguments.of(row[0], row[1], row[2], row[3], row[4]));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void requestEndsAsTheTableSays(String name, String kind, String a, String b, String expected) {
        ApiRequest request =
                switch (kind) {
                    case "sale" -> ApiRequest.forRecordingSales("/api/sales", null, "token");
                    case "batch" -> ApiRequest.forRecordingSales("/api/batches", null, "token");
                    case "password" -> ApiRequest.forWrite("/api/session/password", null, "token");
                    default -> ApiRequest.forRead(kind, "token");
                };
        Network network = new Network(Map.of(A, a, B, b));
        TrustedNodes nodes = new TrustedNodes(b.matches("none|proxy") ? List.of(A) : List.of(A, B));
        RetryPolicy policy = RetryPolicy.withDeadline(Duration.ofSeconds(30));
        RetryState retries = new RetryState(request, nodes, policy, FailoverListener.NONE, network, () -> network.now);
        String outcome;
        try {
            outcome = String.valueOf(retries.run().status());
        } catch (SalesException e) {
            outcome = e.status() == 0 ? e.reason() : String.valueOf(e.status());
            boolean mayBeDone =
                    request.changes() && network.sent.get(A).stream().anyMatch(CompletableFuture::isCancelled);
            assertThat(e.outcome()).isEqualTo(mayBeDone ? FailureOutcome.UNKNOWN : FailureOutcome.NOT_DONE);
        }

        assertThat(outcome + " " + network.now / SECOND + "s "
                        + network.sent.get(A).size())
                .as(name)
                .isEqualTo(expected);
        assertThat(network.sent.get(A)).allMatch(CompletableFuture::isDone);
    }

    private static final class Network implements RetryState.Transport {
        final Map<NodeAddress, List<CompletableFuture<?>>> sent = new HashMap<>();
        long now;
        private final Map<NodeAddress, String> scripts;
        private final TreeMap<Long, List<Runnable>> events = new TreeMap<>();

        Network(Map<NodeAddress, String> scripts) {
            this.scripts = scripts;
        }

        private void after(int seconds, Runnable event) {
            events.computeIfAbsent(now + seconds * SECOND, time -> new ArrayList<>())
                    .add(event);
        }

        @Override
        public CompletableFuture<HttpResponse<byte[]>> sendOnce(
                NodeAddress node, ApiRequest request, Runnable onBytes) {
            List<CompletableFuture<?>> earlier = sent.computeIfAbsent(node, any -> new ArrayList<>());
            assertThat(earlier).filteredOn(attempt -> !attempt.isDone()).hasSizeLessThan(2);
            String[] script = scripts.get(node).split(" ", -1);
            String[] step = (script[Math.min(earlier.size(), script.length - 1)] + "@0").split("@", -1);
            int seconds = Integer.parseInt(step[1]);
            CompletableFuture<HttpResponse<byte[]>> response = new CompletableFuture<>();
            earlier.add(response);
            switch (step[0]) {
                case "cut", "paused" -> {}
                case "stall" -> onBytes.run();
                case "dead" -> response.completeExceptionally(new ConnectException());
                case "reset" -> after(seconds, () -> response.completeExceptionally(new IOException()));
                case "follower" -> response.complete(new Response(307));
                case "drip" -> {
                    IntStream.range(0, seconds).forEach(second -> after(second, onBytes));
                    after(seconds, () -> response.complete(new Response(200)));
                }
                default -> after(seconds, () -> response.complete(new Response(Integer.parseInt(step[0]))));
            }
            return response;
        }

        @Override
        public void await(CountDownLatch event, long nanos) {
            long end = now + nanos;
            while (event.getCount() > 0 && events.floorKey(end) != null) {
                now = events.firstKey();
                events.remove(now).forEach(Runnable::run);
            }
            now = event.getCount() > 0 ? end : now;
        }

        @Override
        public long fetchTermBehindProxy(NodeAddress address) {
            return !scripts.get(B).equals("proxy") ? 0 : now < 5 * SECOND ? 1 : 2;
        }

        @Override
        public void discoverNodes() {}

        @Override
        public boolean maySendSecrets(NodeAddress node) {
            return true;
        }
    }

    private record Response(
            int statusCode,
            HttpRequest request,
            Optional<HttpResponse<byte[]>> previousResponse,
            Optional<SSLSession> sslSession,
            URI uri,
            HttpClient.Version version)
            implements HttpResponse<byte[]> {
        Response(int status) {
            this(status, null, Optional.empty(), Optional.empty(), null, HttpClient.Version.HTTP_1_1);
        }

        @Override
        public HttpHeaders headers() {
            return HttpHeaders.of(
                    Map.of("Location", List.of(A + "/"), "Retry-After", List.of("5")), (name, value) -> true);
        }

        @Override
        public byte[] body() {
            return new byte[] {'{', '}'};
        }
    }
}

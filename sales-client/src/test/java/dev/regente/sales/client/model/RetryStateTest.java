package dev.regente.sales.client.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the table of faulty nodes, which the pages share, in virtual time. */
class RetryStateTest {
    private static final NodeAddress A = NodeAddress.parse("http://127.0.0.1:1");
    private static final NodeAddress B = NodeAddress.parse("http://127.0.0.1:2");
    private static final NodeAddress C = NodeAddress.parse("http://127.0.0.1:3");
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
        String[] upload = kind.split("KB@", -1);
        boolean hasSize = upload.length > 1;
        int bytes = hasSize ? Integer.parseInt(upload[0]) * 1000 : 0;
        ApiRequest request = switch (hasSize ? "sized" : kind) {
            case "sized" -> ApiRequest.forRecordingSales("/api/batches", new TextNode("x".repeat(bytes - 2)), "token");
            case "sale" -> ApiRequest.forRecordingSales("/api/sales", null, "token");
            case "batch" -> ApiRequest.forRecordingSales("/api/batches", null, "token");
            case "password" -> ApiRequest.forWrite("/api/session/password", null, "token");
            default -> ApiRequest.forRead(kind, "token");
        };
        String[] others = b.split(", ", -1);
        Network network = new Network(
                Map.of(A, a, B, others[0], C, others.length > 1 ? others[1] : "follower"),
                bytes,
                hasSize ? Integer.parseInt(upload[1]) * 1000 : 0);
        // The client goes through its list backwards.
        List<NodeAddress> known = others.length > 1 ? List.of(A, C, B) : List.of(A, B);
        TrustedNodes nodes = new TrustedNodes(b.matches("none|proxy") ? List.of(A) : known);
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

        int attempts = hasSize
                ? network.sent.values().stream().mapToInt(List::size).sum()
                : network.sent.get(A).size();
        assertThat(outcome + " " + network.now / SECOND + "s " + attempts)
                .as(name)
                .isEqualTo(expected);
        assertThat(network.sent.get(A)).allMatch(CompletableFuture::isDone);
    }

    @Test
    void machineThatIsSwitchedOffCostsOneSecond() throws SalesException {
        Network network = new Network(Map.of(A, "connect@999", B, "200"), 0, 0);

        assertThat(sell(network, 30, A, B).status()).isEqualTo(200);
        assertThat(network.now).isEqualTo(SECOND);
    }

    @Test
    void slowConnectionGetsMoreTime() throws SalesException {
        Network network = new Network(Map.of(A, "connect@2"), 0, 0);

        assertThat(sell(network, 30, A).status()).isEqualTo(200);
        assertThat(network.sent.get(A)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 8, 12, 13, 14, 30, 31, 32, 300})
    void saleIsSurelyNotDoneIfNoConnectionIsMade(int deadlineSeconds) {
        Network network = new Network(Map.of(A, "connect@999", B, "connect@999"), 0, 0);

        SalesException e = catchThrowableOfType(SalesException.class, () -> sell(network, deadlineSeconds, A, B));

        assertThat(e.kind()).isEqualTo(SalesException.Kind.NO_NODE);
        assertThat(e.outcome()).isEqualTo(FailureOutcome.NOT_DONE);
    }

    private static ClusterHttpClient.Reply sell(Network network, int deadlineSeconds, NodeAddress... known)
            throws SalesException {
        return new RetryState(
                        ApiRequest.forRecordingSales("/api/sales", null, "token"),
                        new TrustedNodes(List.of(known)),
                        RetryPolicy.withDeadline(Duration.ofSeconds(deadlineSeconds)),
                        FailoverListener.NONE,
                        network,
                        () -> network.now)
                .run();
    }

    private static final class Network implements RetryState.Transport {
        final Map<NodeAddress, List<CompletableFuture<?>>> sent = new HashMap<>();
        long now;
        private final Map<NodeAddress, String> scripts;
        private final TreeMap<Long, List<Runnable>> events = new TreeMap<>();

        private double connectSeconds = 1;
        private int uploads;
        private final int bodyBytes;
        private final int bytesPerSecond;

        Network(Map<NodeAddress, String> scripts, int bodyBytes, int bytesPerSecond) {
            this.scripts = scripts;
            this.bodyBytes = bodyBytes;
            this.bytesPerSecond = bytesPerSecond;
        }

        private void after(double seconds, Runnable event) {
            events.computeIfAbsent(now + Math.round(seconds * SECOND), time -> new ArrayList<>())
                    .add(event);
        }

        /** Sends the rest of a body, in steps of a tenth of a second. */
        private void upload(CompletableFuture<?> response, int rest, long dropNanos, Runnable onArrival) {
            if (response.isDone() || rest <= 0 || now > dropNanos) {
                uploads--;
                if (rest <= 0) {
                    onArrival.run();
                } else {
                    response.completeExceptionally(new IOException());
                }
            } else {
                after(0.1, () -> upload(response, rest - bytesPerSecond / 10 / uploads, dropNanos, onArrival));
            }
        }

        @Override
        public CompletableFuture<HttpResponse<byte[]>> sendOnce(
                NodeAddress node, ApiRequest request, Runnable onBytes) {
            List<CompletableFuture<?>> earlier = sent.computeIfAbsent(node, any -> new ArrayList<>());
            assertThat(earlier).filteredOn(attempt -> !attempt.isDone()).hasSizeLessThan(2);
            String[] script = scripts.get(node).split(" ", -1);
            String[] step = (script[Math.min(earlier.size(), script.length - 1)] + "@0").split("@", -1);
            CompletableFuture<HttpResponse<byte[]>> response = new CompletableFuture<>();
            earlier.add(response);
            uploads++;
            upload(
                    response,
                    step[0].equals("dead") ? 0 : bodyBytes,
                    step[0].equals("paused") ? Long.MAX_VALUE : now + 5 * SECOND + bodyBytes * SECOND / 16_000,
                    () -> respond(step, response, onBytes));
            return response;
        }

        private void respond(String[] step, CompletableFuture<HttpResponse<byte[]>> response, Runnable onBytes) {
            int seconds = Integer.parseInt(step[1]);
            switch (step[0]) {
                case "cut", "paused" -> {}
                case "stall" -> onBytes.run();
                case "dead" -> response.completeExceptionally(new ConnectException());
                case "connect" -> {
                    if (seconds <= connectSeconds) {
                        after(seconds, () -> response.complete(new Response(200, A)));
                    } else {
                        after(
                                connectSeconds,
                                () -> response.completeExceptionally(new HttpConnectTimeoutException("")));
                    }
                }
                case "reset" -> after(seconds, () -> response.completeExceptionally(new IOException()));
                case "follower" ->
                    response.complete(new Response(307, scripts.get(C).equals("follower") ? A : C));
                case "drip" -> {
                    IntStream.range(0, seconds).forEach(second -> after(second, onBytes));
                    after(seconds, () -> response.complete(new Response(200, A)));
                }
                default -> after(seconds, () -> response.complete(new Response(Integer.parseInt(step[0]), A)));
            }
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
        public void raiseConnectTimeout(Duration timeout) {
            connectSeconds = Math.max(connectSeconds, timeout.toMillis() / 1000.0);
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
        Response(int status, NodeAddress coordinator) {
            this(
                    status,
                    null,
                    Optional.empty(),
                    Optional.empty(),
                    coordinator.resolve("/"),
                    HttpClient.Version.HTTP_1_1);
        }

        @Override
        public HttpHeaders headers() {
            return HttpHeaders.of(
                    Map.of("Location", List.of(uri.toString()), "Retry-After", List.of("5")), (name, value) -> true);
        }

        @Override
        public byte[] body() {
            return new byte[] {'{', '}'};
        }
    }
}

package dev.regente.sales.http.routing;

import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.node.HttpsCertificateReloader;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.SalesLog;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/**
 * Forwards an HTTP request to another node, usually the {@linkplain SalesLog coordinator}, and relays the response. Web
 * pages need this, because they cannot follow a redirect to another origin.
 */
public final class RequestForwarder {
    /** The header that counts how often a request was forwarded. */
    public static final String HOPS_HEADER = "Regente-Forwarded";

    /** The header with the secret that proves that a node of this cluster forwarded the request. */
    public static final String SECRET_HEADER = "Regente-Forwarded-By";

    /**
     * How often one request may be forwarded. Several hops are needed if all nodes advertise the address of one proxy,
     * because the proxy may pass the request to any node.
     */
    private static final int MAX_HOPS = 9;

    private static final QueuedLog LOG = QueuedLog.of(RequestForwarder.class);

    /** Includes the TLS handshake. A coordinator that is down is abandoned earlier, when another one is elected. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** A report may take long. The client decides how long to wait, and the request ends when the client leaves. */
    private static final Duration REPORT_TIMEOUT = Duration.ofHours(1);

    private static final long WATCH_MILLIS = 100;
    private static final int MAX_ANSWER_BYTES = 4 * 1024 * 1024;
    private static final List<String> REQUEST_HEADERS = List.of("Authorization", "Content-Type", "Idempotency-Key");
    private static final List<String> RESPONSE_HEADERS = List.of("Retry-After", CoordinatorRouter.AGE_HEADER);

    private final Executor threads;
    private final boolean plainAllowed;
    private final String secret;
    private final Map<String, Duration> extraTime;
    private volatile HttpClient client;

    /**
     * Creates a forwarder.
     *
     * @param certificate this node's HTTPS certificate, whose SSL context also determines which certificates of other
     *     nodes are trusted
     * @param proxyTrust the trusted certificate authorities if this node has no certificate; empty for the JVM's
     *     defaults
     * @param plainAllowed whether requests may be forwarded to another machine unencrypted
     * @param secret the value that proves to other nodes that this node forwarded a request; see {@link
     *     SalesLog#secret}
     * @param extraTime the time that is added to the usual response timeout, for each request path that needs more
     */
    public RequestForwarder(
            Executor threads,
            Optional<HttpsCertificateReloader> certificate,
            Optional<SSLContext> proxyTrust,
            boolean plainAllowed,
            long secret,
            Map<String, Duration> extraTime) {
        this.threads = threads;
        this.secret = HexFormat.of().toHexDigits(secret);
        this.plainAllowed = plainAllowed;
        this.extraTime = extraTime;
        this.client = proxyTrust
                .map(newClientBuilder()::sslContext)
                .orElse(newClientBuilder())
                .build();
        certificate.ifPresent(own -> own.addListener(
                context -> client = newClientBuilder().sslContext(context).build()));
    }

    private HttpClient.Builder newClientBuilder() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .executor(threads);
    }

    private static int countHops(ClientExchange exchange) {
        String given = exchange.header(HOPS_HEADER);
        return given == null ? 0 : given.matches("[0-9]") ? Integer.parseInt(given) : MAX_HOPS;
    }

    /**
     * Returns whether a request may be forwarded to the coordinator. Normally a request is forwarded only once. If this
     * node and the coordinator advertise the same address, that of a proxy, a forwarded request may reach a follower
     * again. It may then be forwarded up to {@link #MAX_HOPS} times.
     */
    static boolean mayForward(ClientExchange exchange, ClusterStatus status) {
        int hops = countHops(exchange);
        return hops == 0 || (hops < MAX_HOPS && status.leaderHttpAddress().equals(status.ownHttpAddress()));
    }

    /** Signals that a forwarded request was abandoned because the coordinator has changed. */
    static final class CoordinatorMoved extends Exception {
        CoordinatorMoved() {
            super("the coordinator has changed", null, false, false);
        }
    }

    /**
     * Forwards a request and relays the response to the client.
     *
     * @param hasMoved returns whether the coordinator has changed. The request is then abandoned, because the old
     *     coordinator may be unreachable. The stage fails with {@link CoordinatorMoved}, and nothing is sent to the
     *     client
     */
    public CompletableFuture<Void> forward(ClientExchange exchange, URI coordinator, BooleanSupplier hasMoved) {
        if (!plainAllowed && isUnencryptedRemote(coordinator)) {
            throw Problem.of(
                    503,
                    "coordinator-unencrypted",
                    "the request was not forwarded, because the coordinator is on another machine"
                            + " and does not use HTTPS");
        }
        byte[] body = exchange.body();
        boolean readOnly = exchange.method().equals("GET");
        HttpRequest.Builder request = HttpRequest.newBuilder(buildTargetUri(exchange, coordinator))
                .timeout(chooseTimeout(exchange.path()))
                .header(HOPS_HEADER, Integer.toString(countHops(exchange) + 1))
                .header(SECRET_HEADER, secret)
                .method(exchange.method(), HttpRequest.BodyPublishers.ofByteArray(body));
        for (String name : REQUEST_HEADERS) {
            String value = exchange.header(name);
            if (value != null) {
                request.header(name, value);
            }
        }
        CompletableFuture<HttpResponse<InputStream>> sent =
                client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        // This future is completed by the response or by a change of coordinator, whichever comes first. The later of
        // the two is ignored.
        CompletableFuture<HttpResponse<InputStream>> answered = sent.thenApply(answer -> answer);
        abandonIfMoved(sent, answered, hasMoved);
        exchange.onClientGone(() -> threads.execute(() -> sent.cancel(true)));
        return answered.thenAcceptAsync(answer -> relay(exchange, answer, readOnly), threads)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Problem.unwrapCause(failure) instanceof CoordinatorMoved moved
                                ? moved
                                : toProblem(failure, readOnly)));
    }

    private Duration chooseTimeout(String path) {
        Duration usual = path.startsWith("/api/reports/") ? REPORT_TIMEOUT : REQUEST_TIMEOUT;
        return usual.plus(extraTime.getOrDefault(path, Duration.ZERO));
    }

    /** Polls until the response arrives, and abandons the request if the coordinator changes first. */
    private void abandonIfMoved(CompletableFuture<?> sent, CompletableFuture<?> answered, BooleanSupplier hasMoved) {
        CompletableFuture.delayedExecutor(WATCH_MILLIS, TimeUnit.MILLISECONDS, threads)
                .execute(() -> {
                    if (answered.isDone()) {
                        return;
                    }
                    if (!hasMoved.getAsBoolean()) {
                        abandonIfMoved(sent, answered, hasMoved);
                    } else if (answered.completeExceptionally(new CoordinatorMoved())) {
                        // Cancelling closes the connection.
                        sent.cancel(true);
                    }
                });
    }

    /** Returns whether a request, with its password or session, would go to another machine unencrypted. */
    public static boolean isUnencryptedRemote(URI address) {
        String host = String.valueOf(address.getHost());
        boolean local = host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
        return !local && "http".equals(address.getScheme());
    }

    private static void relay(ClientExchange exchange, HttpResponse<InputStream> answer, boolean readOnly) {
        byte[] body;
        try (InputStream in = answer.body()) {
            body = in.readNBytes(MAX_ANSWER_BYTES + 1);
        } catch (IOException e) {
            throw createResponseLostProblem(readOnly);
        }
        if (body.length > MAX_ANSWER_BYTES) {
            throw Problem.of(
                    503,
                    "answer-too-large",
                    "the response is too large to forward; send the request directly to the coordinator");
        }
        for (String name : RESPONSE_HEADERS) {
            answer.headers().firstValue(name).ifPresent(value -> exchange.setHeader(name, value));
        }
        exchange.sendResponse(
                answer.statusCode(), answer.headers().firstValue("Content-Type").orElse(""), body);
    }

    private static RuntimeException toProblem(Throwable failure, boolean readOnly) {
        Throwable cause = Problem.unwrapCause(failure);
        if (cause instanceof Problem problem) {
            return problem;
        }
        if (cause instanceof SSLHandshakeException) {
            LOG.warn(
                    "Cannot forward requests, because the coordinator's certificate is not accepted: {}."
                            + " Check --https-ca",
                    cause.getMessage());
            return Problem.retryLater(
                    503, "coordinator-not-trusted", 1, "the coordinator's certificate is not accepted by this node");
        }
        boolean neverSent = cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
        return neverSent
                ? Problem.retryLater(503, "coordinator-unreachable", 1, "the coordinator does not answer; try again")
                : createResponseLostProblem(readOnly);
    }

    static Problem createResponseLostProblem(boolean readOnly) {
        String detail = "the coordinator's response was lost";
        return readOnly
                ? Problem.retryLater(503, "answer-lost", 1, detail + "; try again")
                : Problem.unknownOutcome(
                        503,
                        "answer-lost",
                        detail + "; repeat the request with the same id to learn whether it succeeded");
    }

    /**
     * Returns the URI to forward to. Fails with status 400 if the query has characters that the HTTP server accepted,
     * but that are illegal in a {@link URI}.
     */
    private static URI buildTargetUri(ClientExchange exchange, URI coordinator) {
        try {
            return URI.create(CoordinatorRouter.toBaseUrl(coordinator) + exchange.path() + buildQuery(exchange));
        } catch (IllegalArgumentException e) {
            throw Problem.of(400, "bad-query", "the query string contains characters that must be percent-encoded");
        }
    }

    /** Returns the query without the parameter {@code forward}. */
    private static String buildQuery(ClientExchange exchange) {
        if (exchange.queryString() == null) {
            return "";
        }
        String rest = List.of(exchange.queryString().split("&")).stream()
                .filter(part -> !part.startsWith("forward="))
                .collect(Collectors.joining("&"));
        return rest.isEmpty() ? "" : "?" + rest;
    }
}

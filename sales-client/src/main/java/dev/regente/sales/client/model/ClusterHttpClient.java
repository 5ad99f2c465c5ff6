package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.file.text.TextSanitizer;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends HTTP requests to the {@linkplain SalesClient coordinator}. It follows redirects and retries across lost
 * connections and elections, until a request gets a definite answer or its deadline passes. A retry is identical to the
 * first attempt, so a sale is never recorded twice.
 *
 * <p>If a node is silent, the next one is asked, but the first attempt stays open. A frozen coordinator has a successor
 * by then. A coordinator that is merely slow is named by the other nodes, and is not asked a second time.
 *
 * <p>Thread-safe; calls block. This class follows redirects itself, instead of leaving that to the JDK, because the
 * session token may be sent only to the trusted nodes in the {@link TrustedNodes}.
 */
final class ClusterHttpClient {
    private static final int MAX_REPLY_BYTES = 8 << 20;
    private static final int REDIRECTS_PER_ROUND = 4;
    private static final int MAX_WAIT_SECONDS = 3;
    private static final long MIN_WAIT_NANOS = 20_000_000;

    /** The server's reason for rejecting requests above the rate limit. */
    private static final String TOO_MANY_REQUESTS = "too-many-requests";

    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(2);

    private final ObjectMapper json = new ObjectMapper();
    private final TrustedNodes nodes;
    private final RetryPolicy retries;
    private final Locale language;
    private final boolean plainHttpAllowed;
    private final HttpClient http;
    private volatile FailoverListener listener = FailoverListener.NONE;

    ClusterHttpClient(
            TrustedNodes nodes,
            RetryPolicy retries,
            Locale language,
            boolean plainHttpAllowed,
            TrustedAuthorities trust) {
        this.nodes = nodes;
        this.retries = retries;
        this.language = language;
        this.plainHttpAllowed = plainHttpAllowed;
        this.http = trust.createHttpClient();
    }

    /** Describes why an attempt failed: the node's address, an error code and the message in English. */
    private record AttemptFailure(String node, String reason, String message) {}

    /**
     * A successful response: a 2xx status and its JSON body.
     *
     * @param lostBefore whether an earlier attempt, whose response was lost, may have carried out this request
     */
    record Reply(int status, JsonNode body, boolean lostBefore) {}

    /** Sets the listener that is informed when a request has to search for another coordinator. */
    void setListener(FailoverListener newListener) {
        listener = newListener;
    }

    /** Sends a request, and retries until it gets a definite answer or its deadline passes. */
    Reply send(ApiRequest request) throws SalesException {
        try (OpenAttempts open = new OpenAttempts()) {
            RetryState attempts = new RetryState(
                    request, open, System.nanoTime() + retries.deadline().toNanos());
            while (true) {
                Reply reply = attempts.attemptOnce();
                if (reply != null) {
                    return reply;
                }
            }
        }
    }

    /**
     * Sends one GET request to one node, without retries; {@code token} is null if no session is needed.
     *
     * @throws FileNotFoundException if the node responds with 404
     */
    JsonNode getFromNode(NodeAddress node, String path, String token, Duration timeout)
            throws IOException, InterruptedException {
        if (token != null && !maySendSecrets(node)) {
            throw new IOException("refusing to send the session token over unencrypted HTTP");
        }
        HttpResponse<byte[]> response = awaitResponse(sendOnce(node, ApiRequest.forRead(path, token)), timeout);
        if (response.statusCode() == 404) {
            throw new FileNotFoundException(path);
        }
        if (response.statusCode() != 200) {
            throw new IOException("HTTP status " + response.statusCode());
        }
        return json.readTree(response.body());
    }

    /**
     * Asks the known nodes, starting with the coordinator, for the cluster's member list, and adds the listed nodes to
     * the known ones. It stops at the first node that knows a coordinator, and skips unreachable nodes. A node that
     * knows no coordinator is not enough, because it may have been removed from the cluster and have an outdated list.
     */
    void discoverNodes() throws InterruptedException {
        for (NodeAddress node : nodes.listInPreferredOrder()) {
            try {
                JsonNode cluster = getFromNode(node, "/api/cluster", null, DISCOVERY_TIMEOUT);
                nodes.addMembers(parseMembers(cluster, node));
                if (cluster.path("leader").isNumber()) {
                    return;
                }
            } catch (IOException e) {
                // Try the next node. If no node responds, the client keeps using the nodes that the user gave.
            }
        }
    }

    boolean maySendSecrets(NodeAddress node) {
        return plainHttpAllowed || !node.isReadableByOthers();
    }

    private static List<NodeAddress> parseMembers(JsonNode cluster, NodeAddress reporter) {
        List<NodeAddress> found = new ArrayList<>();
        for (JsonNode node : cluster.path("nodes")) {
            // The field "http" holds a node's address for client requests, while "address" is only for election
            // traffic. "http" is null until the node has announced that address.
            String text = node.path("http").asText("");
            try {
                found.add(NodeAddress.parse(text.contains("://") ? text : reporter.scheme() + "://" + text));
            } catch (IllegalArgumentException e) {
                // This node is added later, when it has announced its address.
            }
        }
        return found;
    }

    private CompletableFuture<HttpResponse<byte[]>> sendOnce(NodeAddress node, ApiRequest request) {
        HttpRequest.Builder message = HttpRequest.newBuilder(node.resolve(request.path()))
                .header("Accept", "application/json, application/problem+json")
                .header("Accept-Language", language.getLanguage());
        if (request.token() != null) {
            message.header("Authorization", "Bearer " + request.token());
        }
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.noBody();
        if (request.body() != null) {
            message.header("Content-Type", "application/json");
            body = HttpRequest.BodyPublishers.ofString(request.body().toString());
        }
        message.method(request.method(), body);
        return http.sendAsync(message.build(), info -> new BoundedBodySubscriber(MAX_REPLY_BYTES));
    }

    private static HttpResponse<byte[]> awaitResponse(CompletableFuture<HttpResponse<byte[]>> answer, Duration timeout)
            throws IOException, InterruptedException {
        try {
            return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + timeout.toMillis() + " ms", e);
        } catch (CancellationException e) {
            throw new IOException("the request was cancelled", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException trouble) {
                throw trouble;
            }
            throw new IOException(e.getCause());
        } finally {
            answer.cancel(true);
        }
    }

    /** The retry state of one request. It tracks whether an attempt without a response may have been carried out. */
    private final class RetryState {
        private final ApiRequest request;
        private final OpenAttempts open;
        private final long endNanos;
        /**
         * The {@code System.nanoTime()} at which the search for another coordinator began, or 0 if it has not begun.
         */
        private long searchingSince;

        private NodeAddress target;
        private boolean tried;
        private boolean mayBeDone;
        private int failedConnectsInARow;
        private AttemptFailure lastFailure = new AttemptFailure("", "", "");
        private int redirectsInARow;
        private int failures;
        private int tlsFailuresInARow;

        /** The first node that has not responded in time; null if there is none. */
        private NodeAddress silent;

        private long silentSince;

        /** Whether the last response has said that there is no coordinator. */
        private boolean lacksCoordinator;

        private long termBehindProxy;

        RetryState(ApiRequest request, OpenAttempts open, long endNanos) {
            this.open = open;
            this.request = request;
            this.endNanos = endNanos;
            this.target = nodes.firstToTry();
        }

        /** Makes one attempt. Returns the successful response, or null if the request should be retried. */
        Reply attemptOnce() throws SalesException {
            if (request.carriesSecret() && !maySendSecrets(target)) {
                throw createError(SalesException.Kind.READABLE, 0, target.toString());
            }
            // Do not start an attempt that the deadline might cut short, because its outcome would be unknown.
            boolean hasTime =
                    remainingNanos() >= (tried ? retries.minAttemptTime().toNanos() : 1);
            if (remainingNanos() <= 0 || (!hasTime && open.isEmpty())) {
                throw createDeadlineError();
            }
            tried = true;
            HttpResponse<byte[]> response;
            try {
                if (hasTime && (!open.nodes().contains(target) || mayHaveNewCoordinatorBehindProxy())) {
                    open.add(target, sendOnce(target, request));
                }
                OpenAttempts.Attempt ended = open.awaitNext(
                        Math.min(remainingNanos(), retries.attempt().toNanos()));
                if (ended == null) {
                    passOverSilentNode();
                    return null;
                }
                target = ended.node();
                response = awaitResponse(ended.response(), Duration.ZERO);
            } catch (InterruptedException e) {
                mayBeDone |= request.changes();
                throw restoreInterruptAndCreateError();
            } catch (IOException e) {
                Optional<SalesException.Kind> tlsFailure = TrustedAuthorities.classifyTlsFailure(e);
                if (tlsFailure.isPresent()) {
                    tryNextNodeAfterTlsFailure(tlsFailure.get());
                    return null;
                }
                tlsFailuresInARow = 0;
                // Only a failed connection attempt proves that the node has not received the request.
                boolean notSent = e instanceof ConnectException || e instanceof HttpConnectTimeoutException;
                failedConnectsInARow = notSent ? failedConnectsInARow + 1 : 0;
                mayBeDone |= !notSent && request.changes();
                lastFailure = notSent
                        ? new AttemptFailure(target.toString(), "no-connection", "no connection")
                        : new AttemptFailure(target.toString(), "connection-lost", "connection lost");
                switchToNextNode();
                return null;
            }
            failedConnectsInARow = 0;
            tlsFailuresInARow = 0;
            return interpretResponse(response);
        }

        private long remainingNanos() {
            return endNanos - System.nanoTime();
        }

        private FailureOutcome outcome() {
            return mayBeDone || (request.changes() && !open.isEmpty())
                    ? FailureOutcome.UNKNOWN
                    : FailureOutcome.NOT_DONE;
        }

        private void passOverSilentNode() {
            if (silent == null) {
                silent = target;
                silentSince = System.nanoTime();
            }
            failedConnectsInARow = 0;
            tlsFailuresInARow = 0;
            redirectsInARow = 0;
            target = nodes.nextAfter(target);
        }

        /**
         * Returns whether the only known address belongs to a proxy for several nodes, and their term is new to this
         * request. No other address can then lead to the successor of a frozen coordinator.
         */
        private boolean mayHaveNewCoordinatorBehindProxy() throws InterruptedException {
            if (nodes.listInPreferredOrder().size() > 1) {
                return false;
            }
            try {
                JsonNode cluster = getFromNode(
                        target, "/api/cluster", null, retries.minAttemptTime().dividedBy(2));
                long before = termBehindProxy;
                termBehindProxy = Math.max(before, cluster.path("term").asLong());
                boolean isOneNode = Collections.frequency(parseMembers(cluster, target), target) == 1;
                return cluster.path("nodes").size() > 1 && !isOneNode && termBehindProxy > before;
            } catch (IOException e) {
                return false;
            }
        }

        /**
         * Tries the next node after a failed TLS handshake, in which case the request was not sent. Throws once the
         * handshake has failed with every node, because waiting would not help.
         */
        private void tryNextNodeAfterTlsFailure(SalesException.Kind why) throws SalesException {
            failedConnectsInARow = 0;
            tlsFailuresInARow++;
            if (tlsFailuresInARow >= nodes.listInPreferredOrder().size()) {
                throw createError(why, 0, target.toString());
            }
            lastFailure = new AttemptFailure(target.toString(), "not-trusted", "its certificate is not accepted");
            switchToNextNode();
        }

        /**
         * Returns the reply for a successful response, or null if the request should be retried, as after a redirect or
         * a server error. Throws if the server has refused the request.
         */
        private Reply interpretResponse(HttpResponse<byte[]> response) throws SalesException {
            int status = response.statusCode();
            lacksCoordinator = false;
            if (status == 307 || status == 308) {
                followRedirect(response);
                return null;
            }
            redirectsInARow = 0;
            if (status >= 200 && status < 300) {
                Reply reply = new Reply(status, parseBody(response), outcome() == FailureOutcome.UNKNOWN);
                if (silent != null && !silent.equals(target)) {
                    reportSearchStarted();
                }
                nodes.setCoordinator(target);
                if (searchingSince != 0) {
                    listener.onRequestCompleted(target, Duration.ofNanos(System.nanoTime() - searchingSince));
                }
                return reply;
            }
            JsonNode problem = parseProblem(response);
            boolean unknown = problem.path("outcome").asText().equals(FailureOutcome.UNKNOWN.code());
            String message = extractMessage(problem, status);
            String reason = TextSanitizer.sanitize(problem.path("reason").asText(""));
            lacksCoordinator = reason.equals("no-coordinator");
            long wait = status == 429 ? parseRetryAfterNanos(response, reason) : 0;
            if (wait > 0 && wait < remainingNanos()) {
                lastFailure = new AttemptFailure(target.toString(), reason, message);
                reportSearchStarted();
                sleep(wait);
                return null;
            }
            if (status >= 500
                    || status == 408
                    || (status == 429 && !response.headers().map().containsKey("retry-after"))) {
                // A failing server may have carried out the request, unless its response says otherwise.
                boolean surelyNot = problem.path("outcome").asText().equals(FailureOutcome.NOT_DONE.code());
                mayBeDone |= request.changes() && !surelyNot && status != 429;
                lastFailure = new AttemptFailure(target.toString(), reason, message);
                switchToNextNode();
                return null;
            }
            mayBeDone |= request.changes() && unknown;
            boolean isFinalConflict = status == 409 && request.conflictIsFinal() && !unknown;
            boolean sessionEnded =
                    status == 401 && request.token() != null && !reason.equals(SalesException.WRONG_LOGIN);
            throw new SalesException(
                    sessionEnded ? SalesException.Kind.SESSION_ENDED : SalesException.Kind.REFUSED,
                    isFinalConflict ? FailureOutcome.NOT_DONE : outcome(),
                    status,
                    reason,
                    List.of(message),
                    parseFaults(problem));
        }

        /**
         * Returns how long a busy server asks the client to wait, or 0 if the client should not wait. The result is 0
         * without a {@code Retry-After} header. It is also 0 for a long delay that is not caused by the rate limit, as
         * for an account that is locked for minutes.
         */
        private long parseRetryAfterNanos(HttpResponse<byte[]> response, String reason) {
            long seconds = response.headers()
                    .firstValue("Retry-After")
                    .filter(text -> text.matches("[0-9]{1,4}"))
                    .map(Long::parseLong)
                    .orElse(0L);
            boolean worthWhile = seconds <= MAX_WAIT_SECONDS || reason.equals(TOO_MANY_REQUESTS);
            // "Retry-After: 0" allows an immediate retry, but a short pause still relieves the server.
            return worthWhile && response.headers().map().containsKey("retry-after")
                    ? Math.max(MIN_WAIT_NANOS, TimeUnit.SECONDS.toNanos(seconds))
                    : 0;
        }

        private void followRedirect(HttpResponse<byte[]> response) throws SalesException {
            String location = response.headers().firstValue("Location").orElse("");
            NodeAddress next;
            try {
                next = NodeAddress.of(target.resolve(request.path()).resolve(URI.create(location)));
            } catch (IllegalArgumentException e) {
                throw createError(SalesException.Kind.BAD_REPLY, response.statusCode(), target.toString(), "Location");
            }
            if (!nodes.contains(next)) {
                try {
                    discoverNodes();
                } catch (InterruptedException e) {
                    throw restoreInterruptAndCreateError();
                }
            }
            if (!nodes.contains(next)) {
                throw createError(
                        SalesException.Kind.FOREIGN_REDIRECT,
                        response.statusCode(),
                        target.toString(),
                        next.toString());
            }
            lastFailure = new AttemptFailure(target.toString(), "sent-on", "redirected to " + next);
            target = next;
            redirectsInARow++;
            // Two nodes that redirect to each other have lost their leader: wait instead of following them in circles.
            if (redirectsInARow % REDIRECTS_PER_ROUND == 0) {
                backOff(redirectsInARow / REDIRECTS_PER_ROUND - 1);
            }
        }

        private void reportSearchStarted() {
            if (searchingSince == 0) {
                searchingSince = silent == null ? System.nanoTime() : silentSince;
                listener.onSearchStarted(silent == null ? target : silent);
            }
        }

        private void switchToNextNode() throws SalesException {
            reportSearchStarted();
            target = nodes.nextAfter(target);
            failures++;
            int size = nodes.listInPreferredOrder().size();
            if (failures % size == 0) {
                backOff(failures / size - 1);
            }
        }

        private void backOff(int round) throws SalesException {
            long longest = retries.maxPauseAfter(round).toNanos();
            long drawn = longest / 2 + ThreadLocalRandom.current().nextLong(longest / 2 + 1);
            if (drawn < remainingNanos()) {
                sleep(drawn);
            } else if (open.isEmpty()) {
                throw createDeadlineError();
            }
        }

        private void sleep(long nanos) throws SalesException {
            try {
                TimeUnit.NANOSECONDS.sleep(nanos);
            } catch (InterruptedException e) {
                throw restoreInterruptAndCreateError();
            }
        }

        private SalesException createDeadlineError() {
            String waited = retries.deadline().toMillis() + " ms";
            if (!open.isEmpty() && !lacksCoordinator) {
                lastFailure =
                        new AttemptFailure(open.nodes().get(0).toString(), SalesException.TIMEOUT, "no answer yet");
            }
            if (failedConnectsInARow < nodes.listInPreferredOrder().size()) {
                return new SalesException(
                        SalesException.Kind.DEADLINE,
                        outcome(),
                        0,
                        lastFailure.reason(),
                        List.of(waited, lastFailure.node(), lastFailure.message()),
                        List.of());
            }
            List<String> addresses = nodes.listInPreferredOrder().stream()
                    .map(NodeAddress::toString)
                    .toList();
            return createError(SalesException.Kind.NO_NODE, 0, String.join(", ", addresses), waited);
        }

        private SalesException restoreInterruptAndCreateError() {
            Thread.currentThread().interrupt();
            return createError(SalesException.Kind.INTERRUPTED, 0);
        }

        private SalesException createError(SalesException.Kind kind, int status, String... arguments) {
            return new SalesException(kind, outcome(), status, arguments);
        }

        private JsonNode parseBody(HttpResponse<byte[]> response) throws SalesException {
            try {
                return json.readTree(response.body());
            } catch (IOException e) {
                mayBeDone |= request.changes();
                throw createError(SalesException.Kind.BAD_REPLY, response.statusCode(), target.toString(), "JSON");
            }
        }

        private JsonNode parseProblem(HttpResponse<byte[]> response) {
            try {
                return json.readTree(response.body());
            } catch (IOException e) {
                return json.missingNode();
            }
        }

        private static List<RejectedSale> parseFaults(JsonNode problem) {
            List<RejectedSale> faults = new ArrayList<>();
            for (JsonNode fault : problem.path("faults")) {
                faults.add(new RejectedSale(
                        fault.path("place").asInt(-1),
                        TextSanitizer.sanitize(fault.path("reason").asText("")),
                        TextSanitizer.sanitize(fault.path("detail").asText(""))));
            }
            return faults;
        }

        private static String extractMessage(JsonNode problem, int status) {
            for (String field : List.of("detail", "title")) {
                String text = problem.path(field).asText("");
                if (!text.isBlank()) {
                    return TextSanitizer.sanitize(text);
                }
            }
            return "HTTP " + status;
        }
    }
}

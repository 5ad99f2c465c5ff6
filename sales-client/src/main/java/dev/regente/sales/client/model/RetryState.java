package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.client.model.ClusterHttpClient.Reply;
import dev.regente.sales.file.text.TextSanitizer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The retries of one request. It decides when and where to send an attempt, and tracks whether an attempt without a
 * response may have been carried out. The clock and the network are arguments. Not thread-safe.
 *
 * <p>If a node is silent, the next one is asked, but the first attempt stays open. A frozen coordinator has a successor
 * by then. If the search leads back to the silent node, either that node is slow or the connection is dead. The client
 * cannot tell which, so it sends a second attempt on another connection, and uses the response that succeeds first.
 *
 * <p>The client cannot see how much of a large body has left the machine, and a copy would take half of a slow line.
 * So the silence begins only after the {@linkplain ApiRequest#uploadTime time that a server allows for the body}.
 */
final class RetryState {
    private static final int REDIRECTS_PER_ROUND = 4;
    private static final int MAX_WAIT_SECONDS = 3;
    private static final long MIN_WAIT_NANOS = 20_000_000;

    /** The server's reason for rejecting requests above the rate limit. */
    private static final String TOO_MANY_REQUESTS = "too-many-requests";

    /** For a report that reads each sale, the silence before a second attempt is this many times as long. */
    private static final int SLOW_REPORT_FACTOR = 4;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The connections to the nodes. */
    interface Transport {
        /** Starts an attempt on a connection that is not in use. Any thread runs {@code onBytes} when data arrives. */
        CompletableFuture<HttpResponse<byte[]>> sendOnce(NodeAddress node, ApiRequest request, Runnable onBytes);

        /** Blocks until the event has happened or the time has passed. */
        void await(CountDownLatch event, long nanos) throws InterruptedException;

        /** Allows later connections at least this time, because a slow link or a busy machine may need it. */
        void raiseConnectTimeout(Duration timeout);

        /** Returns the cluster's term if the address belongs to a proxy for several nodes, and otherwise 0. */
        long fetchTermBehindProxy(NodeAddress address) throws InterruptedException;

        void discoverNodes() throws InterruptedException;

        boolean maySendSecrets(NodeAddress node);
    }

    /** Describes why an attempt failed: the node's address, an error code and the message in English. */
    private record AttemptFailure(String node, String reason, String message) {}

    private final ApiRequest request;
    private final TrustedNodes nodes;
    private final RetryPolicy retries;
    private final FailoverListener listener;
    private final Transport transport;
    private final LongSupplier nanoClock;
    private final OpenAttempts open;
    private final long uploadNanos;
    private long endNanos;

    /** The limit up to which uploads move {@link #endNanos}: there is time for one to each node. */
    private final long latestEndNanos;

    /** When the search for another coordinator began, or null if it has not begun. */
    private Long searchingSince;

    /** A refusal that the node's other attempt may have caused, while that attempt is awaited; otherwise null. */
    private SalesException heldRefusal;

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

    RetryState(
            ApiRequest request,
            TrustedNodes nodes,
            RetryPolicy retries,
            FailoverListener listener,
            Transport transport,
            LongSupplier nanoClock) {
        this.request = request;
        this.nodes = nodes;
        this.retries = retries;
        this.listener = listener;
        this.transport = transport;
        this.nanoClock = nanoClock;
        this.open = new OpenAttempts(transport, nanoClock);
        this.endNanos = nanoClock.getAsLong() + retries.deadline().toNanos();
        this.uploadNanos = request.uploadTime().toNanos();
        this.latestEndNanos =
                endNanos + uploadNanos * nodes.listInPreferredOrder().size();
        this.target = nodes.firstToTry();
    }

    /** Sends attempts until one gets a definite answer or the deadline passes. */
    Reply run() throws SalesException {
        try (open) {
            Reply reply = null;
            while (reply == null) {
                reply = attemptOnce();
            }
            return reply;
        }
    }

    /** Makes one attempt. Returns the successful response, or null if the request should be retried. */
    private Reply attemptOnce() throws SalesException {
        if (request.carriesSecret() && !transport.maySendSecrets(target)) {
            throw createError(SalesException.Kind.READABLE, 0, target.toString());
        }
        // Do not start an attempt that the deadline might cut short, because its outcome would be unknown.
        boolean hasTime = remainingNanos() >= (tried ? retries.minAttemptTime().toNanos() : 1);
        if (remainingNanos() <= 0 || (!hasTime && open.isEmpty())) {
            throw createDeadlineError();
        }
        tried = true;
        OpenAttempts.Attempt ended;
        HttpResponse<byte[]> response;
        try {
            if (hasTime && heldRefusal == null && isAttemptDue() && !open.hasEnded()) {
                // An attempt that is replaced never tells its outcome.
                mayBeDone |= request.changes() && Collections.frequency(open.nodes(), target) > 1;
                open.send(target, request);
            }
            awaitUpload();
            open.awaitEnd(Math.min(remainingNanos(), retries.attempt().toNanos()));
            ended = open.removeEnded();
            if (ended == null) {
                passOverSilentNode();
                return null;
            }
            target = ended.node();
            heldRefusal = null;
            response = ClusterHttpClient.awaitResponse(ended.response(), Duration.ZERO);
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
            if (e instanceof HttpConnectTimeoutException) {
                transport.raiseConnectTimeout(retries.maxConnectTime());
            }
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
        return interpretResponse(response, ended.isSecond());
    }

    /** Waits while a body may still be on its way. That time does not count towards the deadline. */
    private void awaitUpload() throws InterruptedException {
        long began = nanoClock.getAsLong();
        long nanos = Math.min(open.remainingUploadNanos(uploadNanos), latestEndNanos - began);
        if (nanos > 0) {
            open.awaitEnd(nanos);
            endNanos += Math.min(nanoClock.getAsLong() - began, latestEndNanos - endNanos);
        }
    }

    private boolean isAttemptDue() throws InterruptedException {
        if (open.remainingUploadNanos(uploadNanos) > 0) {
            return false;
        }
        int count = Collections.frequency(open.nodes(), target);
        if (count == 0 || request.changesPassword()) {
            return count == 0;
        }
        long silence = open.silentNanos(target);
        long attempt = retries.attempt().toNanos();
        return (silence >= attempt && mayHaveNewCoordinatorBehindProxy())
                || (count == 1 && silence >= attempt * (request.readsEachSale() ? SLOW_REPORT_FACTOR : 1));
    }

    private long remainingNanos() {
        return endNanos - nanoClock.getAsLong();
    }

    private FailureOutcome outcome() {
        return mayBeDone || (request.changes() && !open.isEmpty()) ? FailureOutcome.UNKNOWN : FailureOutcome.NOT_DONE;
    }

    private void passOverSilentNode() {
        if (silent == null) {
            silent = target;
            silentSince = nanoClock.getAsLong();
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
        long before = termBehindProxy;
        termBehindProxy = Math.max(before, transport.fetchTermBehindProxy(target));
        return termBehindProxy > before;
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
    private Reply interpretResponse(HttpResponse<byte[]> response, boolean isSecond) throws SalesException {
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
            if (searchingSince != null) {
                listener.onRequestCompleted(target, Duration.ofNanos(nanoClock.getAsLong() - searchingSince));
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
        boolean sessionEnded = status == 401 && request.token() != null && !reason.equals(SalesException.WRONG_LOGIN);
        SalesException refusal = new SalesException(
                sessionEnded ? SalesException.Kind.SESSION_ENDED : SalesException.Kind.REFUSED,
                isFinalConflict ? FailureOutcome.NOT_DONE : outcome(),
                status,
                reason,
                List.of(message),
                parseFaults(problem));
        // Either attempt of a change can overtake the other. For a read, "not found" is an answer like any other.
        if (open.nodes().contains(target) && (request.changes() || (isSecond && status != 404))) {
            heldRefusal = refusal;
            return null;
        }
        throw refusal;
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
                transport.discoverNodes();
            } catch (InterruptedException e) {
                throw restoreInterruptAndCreateError();
            }
        }
        if (!nodes.contains(next)) {
            throw createError(
                    SalesException.Kind.FOREIGN_REDIRECT, response.statusCode(), target.toString(), next.toString());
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
        if (searchingSince == null) {
            searchingSince = silent == null ? nanoClock.getAsLong() : silentSince;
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
            open.awaitEnd(nanos);
        } catch (InterruptedException e) {
            throw restoreInterruptAndCreateError();
        }
    }

    private SalesException createDeadlineError() {
        if (heldRefusal != null) {
            return heldRefusal;
        }
        String waited = retries.deadline().toMillis() + " ms";
        if (!open.isEmpty() && !lacksCoordinator) {
            lastFailure = new AttemptFailure(open.nodes().get(0).toString(), SalesException.TIMEOUT, "no answer yet");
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
        List<String> addresses =
                nodes.listInPreferredOrder().stream().map(NodeAddress::toString).toList();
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
            return JSON.readTree(response.body());
        } catch (IOException e) {
            mayBeDone |= request.changes();
            throw createError(SalesException.Kind.BAD_REPLY, response.statusCode(), target.toString(), "JSON");
        }
    }

    private JsonNode parseProblem(HttpResponse<byte[]> response) {
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            return JSON.missingNode();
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

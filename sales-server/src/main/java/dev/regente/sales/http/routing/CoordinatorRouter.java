package dev.regente.sales.http.routing;

import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.exchange.RouteTable;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.SalesLog;
import dev.regente.sales.log.SalesLogException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Decides which node answers an HTTP request. The {@linkplain SalesLog coordinator} answers the requests that it
 * receives. Other nodes redirect the client to the coordinator or forward the request there. If a read request has the
 * parameter {@code stale=true}, a follower answers it from its own data and says how old that data is.
 */
public final class CoordinatorRouter {
    /** The header with the age of the data in milliseconds. */
    public static final String AGE_HEADER = "Regente-Data-Age-Millis";

    private final SalesLog log;
    private final RequestForwarder forwarding;
    private final HeldRequests heldRequests;
    private final long maxHoldNanos;

    /**
     * A route that returns its reply for the router to send. The stage completes with null if the route has already
     * sent the response itself. The route reports an error by throwing an exception or by failing the stage.
     */
    public interface ReplyRoute {
        CompletionStage<Reply> answer(ClientExchange exchange);
    }

    /**
     * A request, together with the rules for routing it.
     *
     * @param acceptsStale whether a follower may answer from its own, possibly stale data
     * @param isRepeatable whether the request may be sent to a new coordinator even though the old coordinator may have
     *     executed it
     * @param endNanos the {@link System#nanoTime} until which the request may wait for a coordinator
     */
    private record Request(
            ClientExchange exchange, ReplyRoute call, boolean acceptsStale, boolean isRepeatable, long endNanos) {}

    /** Creates a router. Requests wait for a coordinator for at most {@code maxHold}, and then continue on {@code threads}. */
    public CoordinatorRouter(SalesLog log, RequestForwarder forwarding, Executor threads, Duration maxHold) {
        this.log = log;
        this.forwarding = forwarding;
        this.heldRequests = new HeldRequests(log, threads);
        this.maxHoldNanos = maxHold.toNanos();
    }

    /** Returns how many requests wait for a coordinator at this moment. */
    public int countHeldRequests() {
        return heldRequests.size();
    }

    /** Wraps a route so that only the coordinator answers it. */
    public RouteTable.Route routeToCoordinator(ReplyRoute call) {
        return createRoute(call, false, false);
    }

    /**
     * Wraps an idempotent route so that only the coordinator answers it. After a failover the request is sent to the
     * new coordinator.
     */
    public RouteTable.Route routeIdempotentToCoordinator(ReplyRoute call) {
        return createRoute(call, false, true);
    }

    /**
     * Wraps a read-only route. The coordinator answers it by default, but a follower answers it if the client accepts
     * stale data.
     */
    public RouteTable.Route routeRead(ReplyRoute call) {
        return createRoute(call, true, true);
    }

    /**
     * Wraps a read-only route that receives an uploaded file. It is routed as by {@link #routeRead}, but is never
     * retried on a new coordinator, because the file may have caused the old coordinator to crash.
     */
    public RouteTable.Route routeUpload(ReplyRoute call) {
        return createRoute(call, true, false);
    }

    private RouteTable.Route createRoute(ReplyRoute call, boolean mayBeStale, boolean isRepeatable) {
        return exchange -> {
            boolean acceptsStale = mayBeStale && "true".equals(exchange.queryParam("stale"));
            return routeRequest(
                    new Request(exchange, call, acceptsStale, isRepeatable, System.nanoTime() + maxHoldNanos));
        };
    }

    /** Answers the request, redirects or forwards it, or holds it until a coordinator is known. */
    private CompletableFuture<Void> routeRequest(Request request) {
        ClientExchange exchange = request.exchange();
        if (log.isServing()) {
            return answerOnThisNode(request)
                    .exceptionallyCompose(failure -> isLeadershipTransfer(failure) && mayHold(request)
                            ? holdUntilCoordinatorKnown(request, true)
                            : CompletableFuture.failedFuture(failure));
        }
        ClusterStatus status = log.status();
        if (request.acceptsStale()) {
            long age = status.ageMillis()
                    .orElseThrow(() -> Problem.retryLater(
                            503,
                            "age-unknown",
                            1,
                            "this node cannot tell how old its data is, because it has not caught up"
                                    + " with a coordinator since it started; try again"));
            exchange.setHeader(AGE_HEADER, Long.toString(age));
            exchange.setStaleDataAgeMillis(age);
            return answerOnThisNode(request);
        }
        Optional<URI> coordinator = status.leaderHttpAddress();
        if (coordinator.isPresent()) {
            return redirectOrForward(request, status, coordinator.get());
        }
        if (mayHold(request)) {
            return holdUntilCoordinatorKnown(request, false);
        }
        throw createNoCoordinatorProblem(status);
    }

    private static CompletableFuture<Void> answerOnThisNode(Request request) {
        ClientExchange exchange = request.exchange();
        return request.call()
                .answer(exchange)
                .thenAccept(reply -> {
                    if (reply != null) {
                        exchange.staleDataAgeMillis()
                                .ifPresent(age -> reply.body().put("ageMillis", age));
                        exchange.sendResponse(reply.status(), reply.body());
                    }
                })
                .toCompletableFuture();
    }

    private static boolean isLeadershipTransfer(Throwable failure) {
        return Problem.unwrapCause(failure) instanceof SalesLogException refusal && refusal.isLeadershipMoving();
    }

    private boolean mayHold(Request request) {
        return System.nanoTime() - request.endNanos() < 0 && heldRequests.hasRoom();
    }

    /**
     * Lets a request wait until a coordinator is known, and then routes the request again.
     *
     * @param refused whether this node has just refused the request because it is transferring its leadership
     */
    private CompletableFuture<Void> holdUntilCoordinatorKnown(Request request, boolean refused) {
        return heldRequests.awaitCoordinator(refused, request.endNanos()).thenCompose(known -> routeRequest(request));
    }

    private CompletableFuture<Void> redirectOrForward(Request request, ClusterStatus status, URI coordinator) {
        ClientExchange exchange = request.exchange();
        if (!RequestForwarder.mayForward(exchange, status)) {
            throw Problem.retryLater(
                    503, "coordinator-moved", 1, "the coordinator changed while the request was forwarded; try again");
        }
        // Forwarding strips the parameter "forward", so an already forwarded request is recognized by its header.
        if (exchange.header(RequestForwarder.HOPS_HEADER) != null || "true".equals(exchange.queryParam("forward"))) {
            return forwarding
                    .forward(exchange, coordinator, () -> hasCoordinatorChanged(coordinator))
                    .exceptionallyCompose(failure -> retryOrFailForwarding(request, Problem.unwrapCause(failure)));
        }
        String query = exchange.queryString() == null ? "" : "?" + exchange.queryString();
        exchange.setHeader("Location", toBaseUrl(coordinator) + exchange.path() + query)
                .sendResponse(307, "", new byte[0]);
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Returns whether the coordinator is no longer the node at the address {@code coordinator}, because this node now
     * serves as the coordinator or knows a different one.
     */
    private boolean hasCoordinatorChanged(URI coordinator) {
        return log.isServing()
                || log.status()
                        .leaderHttpAddress()
                        .filter(known -> !known.equals(coordinator))
                        .isPresent();
    }

    /**
     * Handles a failure to forward a request. If the coordinator changed meanwhile and the request is idempotent, sends
     * the request to the new coordinator; otherwise the request fails.
     */
    private CompletableFuture<Void> retryOrFailForwarding(Request request, Throwable failure) {
        if (failure instanceof RequestForwarder.CoordinatorMoved) {
            return request.isRepeatable()
                    ? routeRequest(request)
                    : CompletableFuture.failedFuture(RequestForwarder.createResponseLostProblem(false));
        }
        return CompletableFuture.failedFuture(failure);
    }

    private Problem createNoCoordinatorProblem(ClusterStatus status) {
        boolean isLeader = status.leader().filter(status.self()::equals).isPresent();
        if (isLeader && status.trouble().isPresent()) {
            return Problem.retryLater(503, "database-away", 1, status.trouble().get() + "; try again");
        }
        if (isLeader) {
            return Problem.retryLater(
                    503, "not-serving-yet", 1, "this node was elected and is still taking over; try again");
        }
        return status.leader().isPresent()
                ? Problem.retryLater(
                        503, "coordinator-unreachable", 1, "the coordinator's address is not known yet; try again")
                : Problem.retryLater(
                        503,
                        "no-coordinator",
                        1,
                        log.describeMissingMajority()
                                .map(why -> "there is no coordinator: " + why)
                                .orElse("there is no coordinator at this moment; try again"));
    }

    public static String toBaseUrl(URI uri) {
        String text = uri.toString();
        return text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
    }
}

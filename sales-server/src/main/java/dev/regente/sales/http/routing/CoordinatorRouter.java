package dev.regente.sales.http.routing;

import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.exchange.RouteTable;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.LogException;
import dev.regente.sales.log.SalesLog;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Decides which node answers a request. The coordinator (the elected leader) answers the requests that it receives.
 * Other nodes redirect the client to the coordinator or forward the request there. With {@code stale=true}, a follower
 * answers reads itself and states the age of its data.
 */
public final class CoordinatorRouter {
    /** The header with the age of the data in milliseconds. */
    public static final String AGE_HEADER = "Regente-Data-Age-Millis";

    /**
     * How long a request may wait for a coordinator. A failover is normally faster; otherwise the client gets an error.
     */
    private static final long MAX_HOLD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SalesLog log;
    private final RequestForwarder forwarding;
    private final HeldRequests heldRequests;

    /**
     * A route that returns its reply, or null if it has already responded. It reports an error by throwing an exception
     * or by failing the stage.
     */
    public interface Call {
        CompletionStage<Reply> answer(ClientExchange exchange);
    }

    /**
     * A request and how it may be answered.
     *
     * @param acceptsStale whether the client accepts this node's own data
     * @param isRepeatable whether the request may be sent to a new coordinator although the old one may have executed
     *     it
     * @param endNanos the {@link System#nanoTime} until which the request may wait for a coordinator
     */
    private record Request(
            ClientExchange exchange, Call call, boolean acceptsStale, boolean isRepeatable, long endNanos) {}

    /** Creates a router. Held requests resume on {@code threads}. */
    public CoordinatorRouter(SalesLog log, RequestForwarder forwarding, Executor threads) {
        this.log = log;
        this.forwarding = forwarding;
        this.heldRequests = new HeldRequests(log, threads);
    }

    /** Wraps a route so that only the coordinator answers it. */
    public RouteTable.Route routeToCoordinator(Call call) {
        return createRoute(call, false, false);
    }

    /**
     * Wraps an idempotent route so that only the coordinator answers it. After a failover the request is sent to the
     * new coordinator.
     */
    public RouteTable.Route routeIdempotentToCoordinator(Call call) {
        return createRoute(call, false, true);
    }

    /** Wraps a read so that a follower may answer it too, if the client accepts stale data. */
    public RouteTable.Route routeRead(Call call) {
        return createRoute(call, true, true);
    }

    /**
     * Like {@link #routeRead}, but never retries on a new coordinator, because the upload may be what
     * crashed the old one.
     */
    public RouteTable.Route routeUpload(Call call) {
        return createRoute(call, true, false);
    }

    private RouteTable.Route createRoute(Call call, boolean mayBeStale, boolean isRepeatable) {
        return exchange -> {
            boolean acceptsStale = mayBeStale && "true".equals(exchange.queryParam("stale"));
            return route(new Request(exchange, call, acceptsStale, isRepeatable, System.nanoTime() + MAX_HOLD_NANOS));
        };
    }

    /** Answers the request, redirects or forwards it, or holds it until a coordinator is known. */
    private CompletableFuture<Void> route(Request request) {
        ClientExchange exchange = request.exchange();
        if (log.isServing()) {
            return answer(request)
                    .exceptionallyCompose(failure -> isLeadershipTransfer(failure) && mayHold(request)
                            ? hold(request, true)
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
            return answer(request);
        }
        Optional<URI> coordinator = status.leaderHttpAddress();
        if (coordinator.isPresent()) {
            return redirectOrForward(request, status, coordinator.get());
        }
        if (mayHold(request)) {
            return hold(request, false);
        }
        throw createNoCoordinatorProblem(status);
    }

    private static CompletableFuture<Void> answer(Request request) {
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
        return Problem.unwrapCause(failure) instanceof LogException refusal && refusal.isLeadershipMoving();
    }

    private boolean mayHold(Request request) {
        return System.nanoTime() - request.endNanos() < 0 && heldRequests.hasRoom();
    }

    /**
     * Holds a request until a coordinator is known. {@code refused} is true if this node has just refused it during a
     * leadership transfer.
     */
    private CompletableFuture<Void> hold(Request request, boolean refused) {
        return heldRequests.awaitCoordinator(refused, request.endNanos()).thenCompose(known -> route(request));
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
                    .exceptionallyCompose(failure -> handleForwardFailure(request, Problem.unwrapCause(failure)));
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
    private CompletableFuture<Void> handleForwardFailure(Request request, Throwable failure) {
        if (failure instanceof RequestForwarder.CoordinatorMoved) {
            return request.isRepeatable()
                    ? route(request)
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

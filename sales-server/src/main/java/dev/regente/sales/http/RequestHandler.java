package dev.regente.sales.http;

import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.domain.InvalidInput;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.http.exchange.RouteTable;
import dev.regente.sales.http.exchange.SlowClientGuard;
import dev.regente.sales.http.node.ServerMetrics;
import dev.regente.sales.log.SalesLogException;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;

/**
 * Handles every HTTP request: applies a filter that may reject the request, reads the body, and then runs the matching
 * route. Routes that never block ("quick" routes) run directly on the thread that reads requests, so that health checks
 * and new sales do not have to wait for a worker. All other routes run on a pool of worker threads. Errors are sent to
 * the client as a {@link Problem}, the API's JSON error format.
 */
final class RequestHandler extends Handler.Abstract.NonBlocking {
    private static final QueuedLog LOG = QueuedLog.of(RequestHandler.class);
    private static final List<String> METHODS = List.of("GET", "HEAD", "POST", "DELETE", "OPTIONS", "PUT", "PATCH");

    /**
     * The maximum number of requests that a thread handles in a row for one connection before other connections get a
     * turn. It matters for clients that send requests without waiting for the responses (pipelining).
     */
    private static final int MAX_IN_A_ROW = 8;

    private final RouteTable routes;
    private final SlowClientGuard slowClients;
    private final Executor workers;
    private final ServerMetrics metrics;
    private final Predicate<ClientExchange> filter;
    private final AtomicInteger openRequests = new AtomicInteger();
    private final ThreadLocal<ConsecutiveRequestCounter> consecutiveRequests =
            ThreadLocal.withInitial(ConsecutiveRequestCounter::new);

    /**
     * Creates the handler.
     *
     * @param filter is called for each request before its body is read, and returns false if it has already sent a
     *     response
     */
    RequestHandler(
            RouteTable routes,
            SlowClientGuard slowClients,
            Executor workers,
            ServerMetrics metrics,
            Predicate<ClientExchange> filter) {
        this.routes = routes;
        this.slowClients = slowClients;
        this.workers = workers;
        this.metrics = metrics;
        this.filter = filter;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        long startNanos = System.nanoTime();
        openRequests.incrementAndGet();
        boolean giveTurn = consecutiveRequests
                .get()
                .countAndCheckLimit(request.getConnectionMetaData().getId());
        String method = METHODS.contains(request.getMethod()) ? request.getMethod() : "other";
        RouteTable.Match match = routes.find(method, request.getHttpURI().getPath());
        RouteTable.Endpoint endpoint = match.endpoint();
        ClientExchange exchange = new ClientExchange(request, response, slowClients, match);
        exchange.whenResponseSent().whenComplete((all, failure) -> {
            metrics.recordRequest(method, match.pattern(), response.getStatus(), System.nanoTime() - startNanos);
            if (failure != null) {
                callback.failed(failure);
            } else if (!exchange.isBodyRead()) {
                // Drain the rest of the request. If the connection were closed at once, the client might never read the
                // response.
                new BodyReader(request, 0, 0, new ByteArrayOutputStream(0), whole -> callback.succeeded()).run();
            } else if (giveTurn) {
                // Give other connections a turn: the executor reads this connection's next request only after all tasks
                // that are already waiting.
                request.getComponents().getExecutor().execute(callback::succeeded);
            } else {
                callback.succeeded();
            }
            if (openRequests.decrementAndGet() == 0) {
                synchronized (openRequests) {
                    openRequests.notifyAll();
                }
            }
        });
        try {
            if (filter.test(exchange)) {
                if (endpoint.maxBytes() > ClientExchange.MAX_BODY_BYTES) {
                    exchange.requireSessionTokenHash();
                }
                if (request.getLength() > endpoint.maxBytes()) {
                    throw rejectTooLargeBody(exchange, endpoint);
                }
                readBodyAndDispatch(exchange, request, endpoint);
            }
        } catch (RuntimeException | StackOverflowError e) {
            sendProblem(exchange, e);
        }
        return true;
    }

    /** Counts the requests that a thread has handled in a row for one connection. */
    private static final class ConsecutiveRequestCounter {
        private String connection = "";
        private int length;

        /** Counts a request. Returns true if other connections should get a turn now. */
        boolean countAndCheckLimit(String current) {
            length = current.equals(connection) ? length + 1 : 1;
            connection = current;
            if (length < MAX_IN_A_ROW) {
                return false;
            }
            length = 0;
            return true;
        }
    }

    /** Blocks until no request is open, but at most for {@code millis} milliseconds. */
    void awaitIdle(long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        synchronized (openRequests) {
            try {
                for (long left = millis; openRequests.get() > 0 && left > 0; ) {
                    openRequests.wait(left);
                    left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    // ---- the body

    /**
     * Creates the error for a body that is too large, and sets the header that closes the connection after the
     * response.
     */
    private static Problem rejectTooLargeBody(ClientExchange exchange, RouteTable.Endpoint endpoint) {
        exchange.setHeader("Connection", "close");
        return Problem.of(413, "too-large", "the request body may have at most " + endpoint.maxBytes() + " bytes");
    }

    private void readBodyAndDispatch(ClientExchange exchange, Request request, RouteTable.Endpoint endpoint) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);
        long expectedBytes = request.getLength() < 0 ? endpoint.maxBytes() : request.getLength();
        new BodyReader(request, expectedBytes, endpoint.maxBytes(), bytes, whole -> {
                    if (bytes.size() > endpoint.maxBytes()) {
                        sendProblem(exchange, rejectTooLargeBody(exchange, endpoint));
                    } else if (whole) {
                        exchange.setBody(bytes.toByteArray());
                        dispatch(exchange, endpoint);
                    } else {
                        sendProblem(
                                exchange,
                                Problem.of(
                                        400, "cut-short", "the connection ended before the request body was complete"));
                    }
                })
                .run();
    }

    /** Reads a body asynchronously; {@link #run} starts it. */
    private final class BodyReader implements Invocable.Task {
        private final Request request;
        private final long expectedBytes;
        private final long maxBytes;
        private final ByteArrayOutputStream bytes;
        private final Consumer<Boolean> onEnd;
        private SlowClientGuard.Transfer transfer;

        /**
         * Creates a reader.
         *
         * @param expectedBytes the expected size; 0 to discard the body
         * @param maxBytes reading stops once the body exceeds this size
         * @param onEnd called with true if the body was read completely or exceeded the limit, and with false if the
         *     connection failed
         */
        BodyReader(
                Request request,
                long expectedBytes,
                long maxBytes,
                ByteArrayOutputStream bytes,
                Consumer<Boolean> onEnd) {
            this.request = request;
            this.expectedBytes = expectedBytes;
            this.maxBytes = maxBytes;
            this.bytes = bytes;
            this.onEnd = onEnd;
        }

        @Override
        public InvocationType getInvocationType() {
            return InvocationType.NON_BLOCKING;
        }

        @Override
        public void run() {
            for (Content.Chunk chunk = request.read(); chunk != null; chunk = request.read()) {
                boolean failed = Content.Chunk.isFailure(chunk);
                boolean last = failed || chunk.isLast();
                if (!failed && expectedBytes > 0) {
                    // Copy the bytes, because even a chunk of one byte would retain a whole buffer.
                    bytes.writeBytes(BufferUtil.toArray(chunk.getByteBuffer()));
                }
                chunk.release();
                if (last || bytes.size() > maxBytes) {
                    if (transfer != null) {
                        transfer.end();
                    }
                    onEnd.accept(!failed);
                    return;
                }
            }
            if (transfer == null) {
                transfer = slowClients.beginTransfer(ClientExchange.getEndPoint(request), expectedBytes);
            }
            request.demand(this);
        }
    }

    // ---- the route

    private void dispatch(ClientExchange exchange, RouteTable.Endpoint endpoint) {
        if (endpoint.quick()) {
            runRoute(exchange, endpoint.route());
            return;
        }
        try {
            workers.execute(() -> runRoute(exchange, endpoint.route()));
        } catch (RejectedExecutionException e) {
            sendProblem(
                    exchange,
                    Problem.retryLater(503, "busy", 1, "too many requests are waiting on this node; try another node"));
        }
    }

    private void runRoute(ClientExchange exchange, RouteTable.Route route) {
        try {
            route.answer(exchange).whenComplete((any, failure) -> {
                if (failure != null) {
                    sendProblem(exchange, failure);
                }
            });
        } catch (RuntimeException | StackOverflowError e) {
            // Bad input can cause an exception or a stack overflow, which must fail only this request. Any other Error
            // is not caught here, and makes the process exit.
            sendProblem(exchange, e);
        }
    }

    private void sendProblem(ClientExchange exchange, Throwable failure) {
        Throwable cause = Problem.unwrapCause(failure);
        if (exchange.isResponseStarted()) {
            exchange.abort(cause);
            return;
        }
        Problem problem = toProblem(exchange, cause);
        metrics.countProblem(problem.reason());
        if (problem.retryAfterSeconds() > 0) {
            exchange.setHeader("Retry-After", Integer.toString(problem.retryAfterSeconds()));
        }
        if (problem.status() == 401) {
            exchange.setHeader("WWW-Authenticate", "Bearer");
        }
        exchange.sendResponse(problem.status(), Problem.TYPE, ResponseJson.toBytes(problem.toJson()));
    }

    private static Problem toProblem(ClientExchange exchange, Throwable cause) {
        if (cause instanceof Problem problem) {
            return problem;
        } else if (cause instanceof InvalidInput refused) {
            return Problem.of(refused);
        } else if (cause instanceof SalesLogException log) {
            return Problem.of(log);
        } else if (cause instanceof RejectedExecutionException) {
            return Problem.unknownOutcome(503, "busy", "this node is overloaded or shutting down; try another node");
        } else if (cause instanceof CancellationException) {
            return Problem.of(400, "cut-short", "the connection ended before the response was ready");
        } else if (cause instanceof DatabaseException database && database.isTimeout()) {
            return Problem.unknownOutcome(
                    503,
                    "timeout",
                    "the database did not answer in time; choose a shorter period, or raise socketTimeout in --store");
        } else if (cause instanceof DatabaseException) {
            LOG.error("{} {}: {}", exchange.method(), exchange.routePattern(), cause.getMessage());
            return Problem.unknownOutcome(
                    503, "database", "this node's database failed; try another node, and see this node's log");
        }
        LOG.error("{} {} failed", exchange.method(), exchange.routePattern(), cause);
        return Problem.unknownOutcome(500, "internal", "internal server error; see the server's log");
    }
}

package dev.regente.sales.http.monitoring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.kernel.Value;
import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.http.api.SalesGateway;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.http.node.DemoControls;
import dev.regente.sales.http.node.RecentElectionEvents;
import dev.regente.sales.http.node.RouteContext;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Serves {@code GET /api/events}, a stream of server-sent events. All clients receive events about the cluster and the
 * election. A client that is logged in as a manager also receives an event whenever a sale is recorded or voided. The
 * id of an event is an {@link EventId}, which is the same on every node. So a client can reconnect to any node with
 * {@code Last-Event-ID}, and receives the sales that it missed.
 *
 * <p>One thread polls for new events every 100 ms while there are clients, and never blocks on a client. A client that
 * reads too slowly is disconnected and may reconnect.
 */
public final class EventRoutes implements AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(EventRoutes.class);
    private static final int MAX_LISTENERS = 64;
    private static final long TICK_MILLIS = 100;

    /**
     * The number of polls between two heartbeats. A heartbeat is a comment line in the stream, which lets the server
     * and the client detect a dead connection.
     */
    private static final long HEARTBEAT_TICKS = 50;

    /**
     * The number of polls between two cluster events while the leadership does not change. These periodic events keep
     * the clients' view of the replication lag up to date.
     */
    private static final long LAG_TICKS = 10;

    private static final int SALES_PER_TICK = 200;

    /** The maximum number of missed sales to replay. A client that missed more receives only their count. */
    private static final long MAX_REPLAYED = 5_000;

    private final RouteContext services;
    private final SalesGateway api;
    private final long sessionWaitNanos;
    private final List<EventSubscriber> listeners = new CopyOnWriteArrayList<>();
    private final Semaphore slots = new Semaphore(MAX_LISTENERS);
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.newDaemonFactory("events"));
    private long ticks;
    private String lastLeadership = "";

    /**
     * Starts to poll for events.
     *
     * @param sessionWait how long a follower waits for a newly created login session to be replicated to it; several
     *     times the usual replication delay
     */
    @SuppressWarnings("FutureReturnValueIgnored") // a daemon thread, and pollForEvents logs its errors
    public EventRoutes(RouteContext services, SalesGateway api, Duration sessionWait) {
        this.services = services;
        this.api = api;
        this.sessionWaitNanos = sessionWait.toNanos();
        thread.scheduleWithFixedDelay(
                DaemonThreads.withFailureReporting(this::pollForEvents),
                TICK_MILLIS,
                TICK_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Opens an event stream for a client. The returned stage completes when the stream ends. */
    public CompletionStage<?> serveEventStream(ClientExchange exchange) {
        if (!slots.tryAcquire()) {
            throw Problem.retryLater(
                    429, "too-many-listeners", 5, "this node has reached its limit of event streams; try another node");
        }
        CompletionStage<Void> end;
        try {
            EventId from = resolveStartPosition(exchange);
            end = awaitManagerSession(exchange, System.nanoTime() + sessionWaitNanos)
                    .thenCompose(manager -> openStream(exchange, manager, from));
        } catch (RuntimeException e) {
            slots.release();
            throw e;
        }
        return end.whenComplete((nothing, failure) -> slots.release());
    }

    /**
     * Returns the hash of the request's session token, or empty if the request has no session. Fails if the session is
     * not a manager's. If this node is a follower and does not know the session, the session may not have been
     * replicated yet, so the lookup is repeated until the deadline {@code endNanos}.
     */
    private CompletableFuture<Optional<Value.Bytes>> awaitManagerSession(ClientExchange exchange, long endNanos) {
        if (exchange.header("Authorization") == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Value.Bytes session = exchange.requireSessionTokenHash();
        Optional<SalesDataReader.Login> login = services.database().findLogin(session);
        if (login.isEmpty() && !services.log().isServing() && System.nanoTime() - endNanos < 0) {
            return CompletableFuture.runAsync(
                            () -> {},
                            CompletableFuture.delayedExecutor(
                                    TICK_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread))
                    .thenCompose(later -> awaitManagerSession(exchange, endNanos));
        }
        if (!api.validateSession(session, login).isManager()) {
            throw Problem.of(
                    403,
                    "not-a-manager",
                    "only a manager may receive sales events; omit the Authorization header to receive only"
                            + " cluster events");
        }
        return CompletableFuture.completedFuture(Optional.of(session));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // removing a listener cannot fail
    private CompletionStage<Void> openStream(ClientExchange exchange, Optional<Value.Bytes> manager, EventId from) {
        ImportChangeDetector importChanges =
                manager.isEmpty() ? null : services.database().read(view -> new ImportChangeDetector(view, from));
        // This header disables buffering in proxies.
        exchange.setHeader("X-Accel-Buffering", "no").beginResponse(200, "text/event-stream; charset=utf-8");
        if (exchange.isHead()) {
            return exchange.write(true, new byte[0]);
        }
        EventSubscriber listener = new EventSubscriber(exchange, manager, from);
        listener.importChanges = importChanges;
        listener.whenClosed().thenRun(() -> listeners.remove(listener));
        listener.send("retry: 1000\n\n");
        // Send an id at once, so that a client that reconnects before the first sale does not miss that sale.
        listener.send("id: " + from + "\n"
                + formatEvent("cluster", NodeRoutes.toStatusJson(services.log().status())));
        sendElectionEvents(listener, 20);
        listeners.add(listener);
        if (listener.whenClosed().isDone()) {
            listeners.remove(listener);
        }
        return listener.whenClosed();
    }

    /**
     * Returns the position in the stream from which the client continues, as given by {@code Last-Event-ID} or the
     * parameter {@code after}. Without either, returns the current position, so that the client receives only new
     * sales.
     */
    private EventId resolveStartPosition(ClientExchange exchange) {
        String id = exchange.header("Last-Event-ID");
        String given = id != null ? id : exchange.queryParam("after");
        if (given == null || given.isBlank()) {
            return services.database().read(view -> new EventId(view.queryLastSequenceNumber(), view.appliedIndex()));
        }
        return EventId.parse(given.strip())
                .orElseThrow(() -> Problem.of(
                        400,
                        "bad-after",
                        "Last-Event-ID and the parameter 'after' must be the id of an event from this"
                                + " stream, such as 12-34"));
    }

    private void pollForEvents() {
        try {
            if (!listeners.isEmpty()) {
                // While a demonstration has paused this node, wait instead of sending events.
                services.demo().ifPresent(DemoControls::awaitResume);
                sendUpdates();
            }
        } catch (RuntimeException e) {
            LOG.warn("Cannot send events to the clients of /api/events: {}", e.getMessage());
        }
    }

    private void sendUpdates() {
        ticks++;
        ClusterStatus status = services.log().status();
        String leadership = status.leader() + " " + status.term() + " " + status.serving();
        boolean changed = !leadership.equals(lastLeadership);
        lastLeadership = leadership;
        String cluster =
                changed || ticks % LAG_TICKS == 0 ? formatEvent("cluster", NodeRoutes.toStatusJson(status)) : "";
        for (EventSubscriber listener : listeners) {
            if (ticks % HEARTBEAT_TICKS == 0) {
                listener.send(": heartbeat\n\n");
            }
            if (!cluster.isEmpty()) {
                listener.send(cluster);
            }
            sendElectionEvents(listener, 50);
            if (listener.managerSession.isPresent() && !isSessionValid(listener.managerSession.get())) {
                // When the client reconnects, it gets an error that explains that its session has ended.
                listener.close();
            } else if (listener.managerSession.isPresent() && listener.hasRoom()) {
                sendSales(listener);
            }
        }
    }

    private void sendElectionEvents(EventSubscriber listener, int limit) {
        for (RecentElectionEvents.NumberedEvent line :
                services.recentEvents().listAfter(listener.lastElectionEvent, limit)) {
            listener.send(formatEvent("election", NodeRoutes.toEventJson(line)));
            listener.lastElectionEvent = line.number();
        }
    }

    /** Returns whether the session is still valid. A stream must end when its session does. */
    private boolean isSessionValid(Value.Bytes session) {
        return services.findSessionUser(session).isPresent();
    }

    /**
     * The recorded and voided sales that a client has not received yet, read from one consistent view of the database.
     *
     * @param missed the number of sales that are skipped because the client is too far behind; usually 0
     * @param sales the newly recorded sales
     * @param voids the newly voided sales
     * @param end the client's position after this update
     */
    private record SalesUpdate(
            long missed, List<SalesView.ListedSale> sales, List<SalesView.VoidedSale> voids, EventId end) {}

    private void sendSales(EventSubscriber listener) {
        EventId position = listener.position;
        SalesUpdate update = services.database().read(view -> readUpdate(view, position));
        if (services.database().read(listener.importChanges::detectChange)) {
            listener.send(formatEvent("skipped", ResponseJson.newObject().put("sales", 0)));
        }
        if (update.missed() > 0) {
            listener.send("id: " + update.end() + "\n"
                    + formatEvent("skipped", ResponseJson.newObject().put("sales", update.missed())));
        }
        for (SalesView.ListedSale listed : update.sales()) {
            // If a separate event will report that the sale was voided, send the sale as it was first recorded.
            Sale sale = position.entry() == EventId.UNKNOWN
                    ? listed.sale()
                    : listed.sale().withoutVoiding();
            sendSale(listener, new EventId(listed.seq(), position.entry()), sale);
        }
        for (SalesView.VoidedSale voided : update.voids()) {
            sendSale(listener, new EventId(update.end().sale(), voided.entry()), voided.sale());
        }
        listener.position = update.end();
    }

    private static void sendSale(EventSubscriber listener, EventId position, Sale sale) {
        listener.send("id: " + position + "\n" + formatEvent("sale", ResponseJson.fromSale(sale)));
    }

    private static SalesUpdate readUpdate(SalesView view, EventId position) {
        long last = view.queryLastSequenceNumber();
        long missed = last - position.sale();
        if (missed > MAX_REPLAYED) {
            return new SalesUpdate(missed, List.of(), List.of(), new EventId(last, position.entry()));
        }
        List<SalesView.ListedSale> sales =
                missed > 0 ? view.listSalesRecordedAfter(position.sale(), SALES_PER_TICK) : List.of();
        if (sales.size() == SALES_PER_TICK) {
            // Hold back the voided sales until all earlier sales have been sent.
            return new SalesUpdate(
                    0,
                    sales,
                    List.of(),
                    new EventId(sales.get(SALES_PER_TICK - 1).seq(), position.entry()));
        }
        long applied = view.appliedIndex();
        List<SalesView.VoidedSale> voids = position.entry() == EventId.UNKNOWN || position.entry() >= applied
                ? List.of()
                : view.listSalesVoidedAfter(position.entry(), SALES_PER_TICK);
        return new SalesUpdate(
                0,
                sales,
                voids,
                new EventId(
                        Math.max(last, position.sale()),
                        voids.size() == SALES_PER_TICK
                                ? voids.get(SALES_PER_TICK - 1).entry()
                                : Math.max(applied, position.entry())));
    }

    /** Formats an event. The JSON is written without line breaks, so one data line is enough. */
    private static String formatEvent(String name, ObjectNode data) {
        return "event: " + name + "\ndata: " + data + "\n\n";
    }

    @Override
    public void close() {
        thread.shutdownNow();
        listeners.forEach(EventSubscriber::close);
    }
}

package dev.regente.sales.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.kernel.Value;
import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.database.SalesData;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.Threads;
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
 * {@code GET /api/events}: server-sent events. All clients receive events of the cluster and the election; a manager's
 * session also receives sales when they are recorded or voided. The id of an event is an {@link EventId}, which is the
 * same on every node: a client that reconnects to any node with {@code Last-Event-ID} receives what it missed.
 *
 * <p>One thread polls for news every 100 ms while there are clients, and never blocks on one. A client that reads too
 * slowly is disconnected and may reconnect.
 */
final class EventRoutes implements AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(EventRoutes.class);
    private static final int MAX_LISTENERS = 64;
    private static final long TICK_MILLIS = 100;
    /** How long to wait for a new session to reach this follower: several times the usual replication delay. */
    private static final long SESSION_WAIT_NANOS = 500_000_000;

    /** Ticks between two heartbeat comments, by which both ends notice a dead connection. */
    private static final long HEARTBEAT_TICKS = 50;

    /** Ticks between two cluster events if only the replication lag has changed. */
    private static final long LAG_TICKS = 10;

    private static final int SALES_PER_TICK = 200;

    /** A client that missed more sales only receives their number. */
    private static final long MAX_REPLAYED = 5_000;

    private final Services services;
    private final Api api;
    private final List<EventListener> listeners = new CopyOnWriteArrayList<>();
    private final Semaphore slots = new Semaphore(MAX_LISTENERS);
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Threads.daemons("events"));
    private long ticks;
    private String lastLeadership = "";

    @SuppressWarnings("FutureReturnValueIgnored") // a daemon thread, and tick logs its errors
    EventRoutes(Services services, Api api) {
        this.services = services;
        this.api = api;
        thread.scheduleWithFixedDelay(Threads.repeatable(this::tick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    CompletionStage<?> listen(Exchange exchange) {
        if (!slots.tryAcquire()) {
            throw Problem.retryLater(
                    429, "too-many-listeners", 5, "this node has reached its limit of listeners; try another node");
        }
        CompletionStage<Void> end;
        try {
            EventId from = lastEventId(exchange);
            end = managerSession(exchange, System.nanoTime() + SESSION_WAIT_NANOS)
                    .thenCompose(manager -> openStream(exchange, manager, from));
        } catch (RuntimeException e) {
            slots.release();
            throw e;
        }
        return end.whenComplete((nothing, failure) -> slots.release());
    }

    /**
     * The session, if it is a manager's; empty for a request without a session. A follower may not have received a new
     * session yet, so this retries until {@code endNanos}.
     */
    private CompletableFuture<Optional<Value.Bytes>> managerSession(Exchange exchange, long endNanos) {
        if (exchange.header("Authorization") == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Value.Bytes session = exchange.session();
        Optional<SalesData.Login> login = services.database().login(session);
        if (login.isEmpty() && !services.log().serving() && System.nanoTime() - endNanos < 0) {
            return CompletableFuture.runAsync(
                            () -> {}, CompletableFuture.delayedExecutor(TICK_MILLIS, TimeUnit.MILLISECONDS))
                    .thenCompose(later -> managerSession(exchange, endNanos));
        }
        if (!api.caller(session, login).isManager()) {
            throw Problem.of(403, "not-a-manager", "only a manager watches the sales; leave the session out");
        }
        return CompletableFuture.completedFuture(Optional.of(session));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // removing a listener cannot fail
    private CompletionStage<Void> openStream(Exchange exchange, Optional<Value.Bytes> manager, EventId from) {
        // disables buffering in proxies
        exchange.header("X-Accel-Buffering", "no").begin(200, "text/event-stream; charset=utf-8");
        if (exchange.isHead()) {
            return exchange.write(true, new byte[0]);
        }
        EventListener listener = new EventListener(exchange, manager, from);
        listener.done().thenRun(() -> listeners.remove(listener));
        listener.send("retry: 1000\n\n");
        // sends an id at once: a client that loses the connection before the first sale must not miss it after
        // reconnecting
        listener.send("id: " + from + "\n"
                + event("cluster", NodeRoutes.describe(services.log().status())));
        sendElectionEvents(listener, 20);
        listeners.add(listener);
        if (listener.done().isDone()) {
            listeners.remove(listener);
        }
        return listener.done();
    }

    /** The position from which the client continues; by default the end of the log. */
    private EventId lastEventId(Exchange exchange) {
        String id = exchange.header("Last-Event-ID");
        String given = id != null ? id : exchange.queryParam("after");
        if (given == null || given.isBlank()) {
            return services.database().read(view -> new EventId(view.lastSeq(), view.applied()));
        }
        return EventId.parse(given.strip())
                .orElseThrow(() -> Problem.of(
                        400,
                        "bad-after",
                        "Last-Event-ID, or the parameter after, is the id of an event of this stream, such as 12-34"));
    }

    private void tick() {
        try {
            if (!listeners.isEmpty()) {
                // a paused node sends nothing
                services.demo().ifPresent(DemoControls::awaitResume);
                sendNews();
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot tell the listeners what happens: {}", e.getMessage());
        }
    }

    private void sendNews() {
        ticks++;
        ClusterStatus status = services.log().status();
        String leadership = status.leader() + " " + status.term() + " " + status.serving();
        boolean changed = !leadership.equals(lastLeadership);
        lastLeadership = leadership;
        String cluster = changed || ticks % LAG_TICKS == 0 ? event("cluster", NodeRoutes.describe(status)) : "";
        for (EventListener listener : listeners) {
            if (ticks % HEARTBEAT_TICKS == 0) {
                listener.send(": heartbeat\n\n");
            }
            if (!cluster.isEmpty()) {
                listener.send(cluster);
            }
            sendElectionEvents(listener, 50);
            if (listener.managerSession.isPresent() && !isValid(listener.managerSession.get())) {
                // when it reconnects, the response says why it receives no more sales
                listener.close();
            } else if (listener.managerSession.isPresent() && listener.hasRoom()) {
                sendSales(listener);
            }
        }
    }

    private void sendElectionEvents(EventListener listener, int limit) {
        for (RecentEvents.Line line : services.recentEvents().after(listener.lastElectionEvent, limit)) {
            listener.send(event("election", NodeRoutes.eventJson(line)));
            listener.lastElectionEvent = line.number();
        }
    }

    /** Whether the session is still valid: a stream may outlive the request, but not the session. */
    private boolean isValid(Value.Bytes session) {
        return services.loggedIn(session).isPresent();
    }

    /** The sales and voids that a client has not received, read from one snapshot. */
    private record News(long missed, List<SalesView.Listed> sales, List<SalesView.Voided> voids, EventId end) {}

    private void sendSales(EventListener listener) {
        EventId position = listener.position;
        News news = services.database().read(view -> readNews(view, position));
        if (news.missed() > 0) {
            listener.send(
                    "id: " + news.end() + "\n" + event("skipped", Json.object().put("sales", news.missed())));
        }
        for (SalesView.Listed listed : news.sales()) {
            // sends the sale as it was recorded, if its void follows as an event of its own
            Sale sale = position.entry() == EventId.UNKNOWN
                    ? listed.sale()
                    : listed.sale().notVoided();
            sendSale(listener, new EventId(listed.seq(), position.entry()), sale);
        }
        for (SalesView.Voided voided : news.voids()) {
            sendSale(listener, new EventId(news.end().sale(), voided.entry()), voided.sale());
        }
        listener.position = news.end();
    }

    private static void sendSale(EventListener listener, EventId position, Sale sale) {
        listener.send("id: " + position + "\n" + event("sale", Json.sale(sale)));
    }

    private static News readNews(SalesView view, EventId position) {
        long last = view.lastSeq();
        long missed = last - position.sale();
        if (missed > MAX_REPLAYED) {
            return new News(missed, List.of(), List.of(), new EventId(last, position.entry()));
        }
        List<SalesView.Listed> sales = missed > 0 ? view.recordedAfter(position.sale(), SALES_PER_TICK) : List.of();
        if (sales.size() == SALES_PER_TICK) {
            // sends voids only after all earlier sales
            return new News(
                    0,
                    sales,
                    List.of(),
                    new EventId(sales.get(SALES_PER_TICK - 1).seq(), position.entry()));
        }
        long applied = view.applied();
        List<SalesView.Voided> voids = position.entry() == EventId.UNKNOWN || position.entry() >= applied
                ? List.of()
                : view.voidedAfter(position.entry(), SALES_PER_TICK);
        return new News(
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
    private static String event(String name, ObjectNode data) {
        return "event: " + name + "\ndata: " + data + "\n\n";
    }

    @Override
    public void close() {
        thread.shutdownNow();
        listeners.forEach(EventListener::close);
    }
}

package dev.regente.sales.http.monitoring;

import dev.regente.election.kernel.Value;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.node.RecentElectionEvents;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One client of the stream of server-sent events. Events for the client wait in a bounded queue and are written
 * asynchronously, so a slow client blocks no thread. Thread-safe.
 */
public final class EventSubscriber {
    private static final int MAX_QUEUED_BYTES = 256 * 1024;

    private final ClientExchange exchange;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final ByteArrayOutputStream queue = new ByteArrayOutputStream();
    private boolean writing;

    /**
     * The hash of the client's session token if the client is a manager; otherwise empty. Only managers receive sales.
     */
    final Optional<Value.Bytes> managerSession;
    /** The position of the last recorded sale and the last voided sale that were sent to the client. */
    volatile EventId position;
    /** Null unless the client is a manager. */
    volatile ImportChangeDetector importChanges;
    /** The number of the last election event sent; see {@link RecentElectionEvents}. */
    volatile long lastElectionEvent;

    public EventSubscriber(ClientExchange exchange, Optional<Value.Bytes> managerSession, EventId position) {
        this.exchange = exchange;
        this.managerSession = managerSession;
        this.position = position;
    }

    /** Returns a future that completes when the stream has ended. */
    public CompletableFuture<Void> whenClosed() {
        return done;
    }

    /** Returns whether the queue is less than half full. */
    synchronized boolean hasRoom() {
        return queue.size() < MAX_QUEUED_BYTES / 2;
    }

    /**
     * Queues a text to be sent to the client. If the queue is full because the client reads too slowly, closes the
     * stream instead.
     */
    public synchronized void send(String text) {
        if (queue.size() >= MAX_QUEUED_BYTES) {
            close();
        } else if (!done.isDone()) {
            queue.writeBytes(text.getBytes(StandardCharsets.UTF_8));
            flushQueue();
        }
    }

    /**
     * Writes the queued bytes to the client. If a write is already in progress, this method does nothing, and is called
     * again when that write completes.
     */
    private synchronized void flushQueue() {
        boolean last = done.isDone();
        if (writing || (queue.size() == 0 && !last)) {
            return;
        }
        writing = true;
        byte[] part = queue.toByteArray();
        queue.reset();
        exchange.write(last, part).whenComplete((any, failure) -> {
            if (last) {
                return;
            }
            synchronized (this) {
                writing = false;
            }
            if (failure == null) {
                flushQueue();
            } else {
                close();
            }
        });
    }

    /** Ends the stream. The client may reconnect. */
    public void close() {
        if (done.complete(null)) {
            flushQueue();
        }
    }
}

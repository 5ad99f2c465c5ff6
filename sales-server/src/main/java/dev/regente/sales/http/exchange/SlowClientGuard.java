package dev.regente.sales.http.exchange;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Limits the time and memory that slow clients can use while they send a request body or receive a response. Each
 * transfer has a timeout that grows with its size, and all transfers share a memory limit. A connection is closed when
 * its transfer times out, and the oldest ones are closed when the memory limit is exceeded. Uses no thread while it
 * waits. Thread-safe.
 */
public final class SlowClientGuard {
    /** The timeout of an empty transfer. */
    private static final long MIN_TIMEOUT_MILLIS = 5_000;
    /** The slowest accepted speed, below that of any network that clients are likely to use. */
    private static final long MIN_BYTES_PER_MILLI = 16;

    private final long maxBytes;
    private final Scheduler scheduler;
    private final Consumer<String> onDropped;
    private final Set<Transfer> open = new LinkedHashSet<>();
    private long bytes;

    /**
     * Creates the guard.
     *
     * @param maxBytes the memory limit for all open transfers
     * @param onDropped receives the reason for each closed connection: {@code slow} for a timeout, or {@code memory} if
     *     the memory limit was exceeded
     */
    public SlowClientGuard(long maxBytes, Scheduler scheduler, Consumer<String> onDropped) {
        this.maxBytes = maxBytes;
        this.scheduler = scheduler;
        this.onDropped = onDropped;
    }

    /** One response or request body. */
    public final class Transfer {
        private final EndPoint client;
        private final long size;
        private Scheduler.Task timeout;

        private Transfer(EndPoint client, long size) {
            this.client = client;
            this.size = size;
        }

        /** Stops tracking this transfer. Call it when the transfer is complete or its connection has closed. */
        public void end() {
            if (remove(this)) {
                timeout.cancel();
            }
        }

        private void drop(String reason) {
            if (remove(this)) {
                timeout.cancel();
                onDropped.accept(reason);
                client.close();
            }
        }
    }

    /** Starts the timeout of a transfer; {@link Transfer#end} stops it. */
    public Transfer beginTransfer(EndPoint client, long size) {
        Transfer transfer = new Transfer(client, size);
        transfer.timeout = scheduler.schedule(
                () -> transfer.drop("slow"), MIN_TIMEOUT_MILLIS + size / MIN_BYTES_PER_MILLI, TimeUnit.MILLISECONDS);
        synchronized (this) {
            open.add(transfer);
            bytes += size;
        }
        while (true) {
            Transfer oldest = findOldestIfOverLimit();
            if (oldest == null) {
                return transfer;
            }
            oldest.drop("memory");
        }
    }

    private synchronized Transfer findOldestIfOverLimit() {
        Iterator<Transfer> all = open.iterator();
        return bytes > maxBytes && all.hasNext() ? all.next() : null;
    }

    private synchronized boolean remove(Transfer transfer) {
        boolean found = open.remove(transfer);
        if (found) {
            bytes -= transfer.size;
        }
        return found;
    }
}

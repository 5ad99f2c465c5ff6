package dev.regente.sales.http.exchange;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Limits the time and memory that slow HTTP clients can use. It tracks each transfer, which is a request body being
 * received or a response being sent.
 *
 * <p>Each transfer has a timeout that grows with its size, and its connection is closed when that timeout expires. All
 * transfers also share a memory limit. When they exceed it, the connections of the oldest transfers are closed. No
 * thread is blocked while a transfer is in progress. Thread-safe.
 */
public final class SlowClientGuard {
    /** The base timeout of every transfer, to which time is added according to the transfer's size. */
    private static final long MIN_TIMEOUT_MILLIS = 5_000;
    /** The slowest transfer speed that is accepted. Any network that clients are likely to use is faster. */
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

    /** A request body that is being received, or a response that is being sent. */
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

    /**
     * Starts to track a transfer of {@code size} bytes and starts its timeout. If the memory limit is now exceeded,
     * closes the connections of the oldest transfers. The caller must call {@link Transfer#end} when the transfer is
     * over.
     */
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

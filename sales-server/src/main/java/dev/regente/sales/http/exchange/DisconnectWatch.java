package dev.regente.sales.http.exchange;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Notices that a client has closed its connection while it waited for a slow response. Jetty does not read from a
 * connection between a request and its response, so this class does. Thread-safe.
 */
final class DisconnectWatch {
    private static final long POLL_MILLIS = 500;

    private final Request request;
    private Runnable onGone;
    private Scheduler.Task nextPoll;
    private boolean isStopped;
    private boolean hasDiscardedInput;

    DisconnectWatch(Request request) {
        this.request = request;
    }

    /** Starts to watch, or replaces the action. */
    synchronized void start(Runnable action) {
        if (onGone == null && !isStopped) {
            // A client that waits for its response is not idle.
            request.addIdleTimeoutListener(timeout -> false);
            schedulePoll();
        }
        onGone = action;
    }

    private void schedulePoll() {
        nextPoll = request.getComponents().getScheduler().schedule(this::poll, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void poll() {
        if (!isStopped) {
            schedulePoll();
            if (isClosed()) {
                onGone.run();
            }
        }
    }

    private boolean isClosed() {
        try {
            int read = ClientExchange.getEndPoint(request).fill(BufferUtil.allocate(1024));
            hasDiscardedInput |= read > 0;
            return read < 0;
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Stops watching. Returns whether a pipelined request was read and discarded. The response must then close the
     * connection, which tells the client to send that request again.
     */
    synchronized boolean stop() {
        isStopped = true;
        if (nextPoll != null) {
            nextPoll.cancel();
        }
        return hasDiscardedInput;
    }
}

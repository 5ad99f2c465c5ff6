package dev.regente.sales.client.model;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;

/** The attempts of one request that have no response yet. Closing them closes their connections. Not thread-safe. */
final class OpenAttempts implements AutoCloseable {
    /** A request that was sent to one node. {@code isSecond} tells whether another one was open there. */
    record Attempt(
            NodeAddress node, CompletableFuture<HttpResponse<byte[]>> response, boolean isSecond, long sentNanos) {}

    private final RetryState.Transport transport;
    private final LongSupplier nanoClock;
    private final List<Attempt> open = new ArrayList<>();
    private final Map<NodeAddress, Long> lastActivity = new ConcurrentHashMap<>();

    OpenAttempts(RetryState.Transport transport, LongSupplier nanoClock) {
        this.transport = transport;
        this.nanoClock = nanoClock;
    }

    /** Starts an attempt. If two are open at this node, it replaces the later one. */
    void send(NodeAddress node, ApiRequest request) {
        int last = nodes().lastIndexOf(node);
        if (last > nodes().indexOf(node)) {
            open.remove(last).response().cancel(true);
        }
        Runnable noteActivity = () -> lastActivity.put(node, nanoClock.getAsLong());
        noteActivity.run();
        open.add(new Attempt(node, transport.sendOnce(node, request, noteActivity), last >= 0, nanoClock.getAsLong()));
    }

    /** Returns how much longer an open attempt may be sending a body that takes {@code uploadNanos}; 0 if none may. */
    long remainingUploadNanos(long uploadNanos) {
        return open.isEmpty()
                ? 0
                : Math.max(0, open.get(open.size() - 1).sentNanos() + uploadNanos - nanoClock.getAsLong());
    }

    /** Returns the time since this node was last asked or has last sent data. */
    long silentNanos(NodeAddress node) {
        return nanoClock.getAsLong() - lastActivity.get(node);
    }

    /** Returns the nodes whose responses are awaited, the one that was asked first at the front. */
    List<NodeAddress> nodes() {
        return open.stream().map(Attempt::node).toList();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean hasEnded() {
        return open.stream().anyMatch(attempt -> attempt.response().isDone());
    }

    /** Blocks until an attempt has ended or this time has passed. */
    @SuppressWarnings("FutureReturnValueIgnored") // the caller of removeEnded reads the outcome
    void awaitEnd(long nanos) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        open.forEach(attempt -> attempt.response().whenComplete((any, failure) -> ended.countDown()));
        transport.await(ended, nanos);
    }

    /** Removes and returns an attempt that has ended; null if there is none. */
    Attempt removeEnded() {
        Attempt ended = open.stream()
                .filter(attempt -> attempt.response().isDone())
                .findFirst()
                .orElse(null);
        open.remove(ended);
        return ended;
    }

    @Override
    public void close() {
        open.forEach(attempt -> attempt.response().cancel(true));
    }
}

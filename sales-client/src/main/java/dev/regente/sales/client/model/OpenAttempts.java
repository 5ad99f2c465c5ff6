package dev.regente.sales.client.model;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The attempts of one request that have no response yet. Closing them closes their connections. Not thread-safe. */
final class OpenAttempts implements AutoCloseable {
    /** A request that was sent to one node. */
    record Attempt(NodeAddress node, CompletableFuture<HttpResponse<byte[]>> response) {}

    private final List<Attempt> open = new ArrayList<>();
    private final BlockingQueue<Attempt> ended = new LinkedBlockingQueue<>();

    @SuppressWarnings("FutureReturnValueIgnored") // the caller of awaitNext reads the outcome
    void add(NodeAddress node, CompletableFuture<HttpResponse<byte[]>> response) {
        Attempt attempt = new Attempt(node, response);
        open.add(attempt);
        response.whenComplete((any, failure) -> ended.add(attempt));
    }

    /** Returns the nodes whose responses are awaited, the one that was asked first at the front. */
    List<NodeAddress> nodes() {
        return open.stream().map(Attempt::node).toList();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Removes and returns the next attempt that ends; null if none ends within this time. */
    Attempt awaitNext(long nanos) throws InterruptedException {
        Attempt next = ended.poll(nanos, TimeUnit.NANOSECONDS);
        open.remove(next);
        return next;
    }

    @Override
    public void close() {
        open.forEach(attempt -> attempt.response().cancel(true));
    }
}

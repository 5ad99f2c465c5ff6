package dev.regente.sales.client.model;

import java.time.Duration;

/**
 * A listener that is notified when a request has to wait for a new {@linkplain SalesClient coordinator}, so that the
 * user can be told about the delay. It is called on the thread that sends the request.
 */
public interface FailoverListener {
    /** A listener that does nothing. */
    FailoverListener NONE = new FailoverListener() {};

    /**
     * Called when the client starts to retry a request while it searches for the coordinator. This happens at most once
     * per request.
     *
     * @param failed the node that did not serve the request
     */
    default void onSearchStarted(NodeAddress failed) {}

    /**
     * Called when a delayed request has succeeded. {@code by} is the node that served it, and {@code after} is the
     * length of the delay.
     */
    default void onRequestCompleted(NodeAddress by, Duration after) {}
}

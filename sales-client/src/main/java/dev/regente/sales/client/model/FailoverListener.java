package dev.regente.sales.client.model;

import java.time.Duration;

/**
 * A listener that is notified when a request has to wait for a new coordinator (the cluster's leader), so that the user
 * can be told about the delay. It is called on the thread that sends the request.
 */
public interface FailoverListener {
    /** A listener that does nothing. */
    FailoverListener NONE = new FailoverListener() {};

    /**
     * Called at most once per request, when the node {@code failed} did not serve the request and the client starts to
     * retry.
     */
    default void onSearchStarted(NodeAddress failed) {}

    /** Called when a delayed request has succeeded on the node {@code by}. {@code after} is the length of the delay. */
    default void onRequestCompleted(NodeAddress by, Duration after) {}
}

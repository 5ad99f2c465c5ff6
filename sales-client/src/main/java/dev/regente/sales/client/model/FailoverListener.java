package dev.regente.sales.client.model;

import java.time.Duration;

/**
 * Notified when a request has to wait for a new coordinator, so that the user can be told about the delay. Called on
 * the thread that sends the request.
 */
public interface FailoverListener {
    /** A listener that does nothing. */
    FailoverListener NONE = new FailoverListener() {};

    /** Called once for a request, when a node has failed and others are tried. */
    default void searching(NodeAddress failed) {}

    /** Called when a request that had to wait has succeeded. */
    default void completed(NodeAddress by, Duration after) {}
}

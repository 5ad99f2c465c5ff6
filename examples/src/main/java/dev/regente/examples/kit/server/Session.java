package dev.regente.examples.kit.server;

import dev.regente.examples.kit.Line;

/**
 * The state of one client connection. It tracks who is logged in and answers the client's requests. Only the
 * connection's own thread calls these methods, except that the server may call {@link #isLoggedIn} from another thread
 * while the connection is idle.
 */
public interface Session {
    /** The usual maximum length of a request, in bytes. */
    int USUAL_MAX_BYTES = 64 * 1024;

    /** Answers a request. A {@link dev.regente.examples.kit.Refusal} that it throws is sent as the reply. */
    Line answer(Line request);

    /**
     * Returns whether the client is logged in. A server that has reached its maximum number of connections closes only
     * connections whose client is not logged in.
     */
    boolean isLoggedIn();

    /** Returns whether the server should close the connection after sending the current reply. */
    default boolean isEnded() {
        return false;
    }

    /** Returns the maximum length of the next request, in bytes. */
    default int maxRequestBytes() {
        return USUAL_MAX_BYTES;
    }

    /** Returns whether this node answers {@code request} even while it is not the active (elected) node. */
    default boolean answersWhenInactive(Line request) {
        return false;
    }
}

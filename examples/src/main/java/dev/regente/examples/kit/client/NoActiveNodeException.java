package dev.regente.examples.kit.client;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import java.io.IOException;
import java.util.Collection;

/** Thrown when a client has found no active node (elected leader) that answers its request in time. */
public final class NoActiveNodeException extends IOException {
    private final transient Line request;
    private final boolean reached;
    private final boolean unknownOutcome;

    NoActiveNodeException(
            Collection<HostPort> nodes, Line request, boolean reached, boolean unknownOutcome, Exception cause) {
        super("no active node among " + nodes, cause);
        this.request = request;
        this.reached = reached;
        this.unknownOutcome = unknownOutcome;
    }

    /** Returns the request that was not answered. */
    public Line request() {
        return request;
    }

    /** Returns whether some node has ever answered this client. If not, the addresses may be wrong. */
    public boolean hasReachedAnyNode() {
        return reached;
    }

    /** Returns whether the request may have been carried out. */
    public boolean hasUnknownOutcome() {
        return unknownOutcome;
    }
}

package dev.regente.election.net;

/**
 * Thrown if a node cannot start its networking, for example because its port is in use or its key cannot be read. The
 * message is one line that tells the user what to do.
 */
public final class MeshException extends Exception {
    private static final long serialVersionUID = 1L;

    private boolean isUnreachable;
    private boolean isSilent;

    /** Creates an exception without a cause. */
    public MeshException(String message) {
        super(message);
    }

    MeshException(String message, Throwable cause) {
        super(message, cause);
    }

    MeshException(Mesh.Unanswered problem) {
        super(problem.reason());
        isUnreachable = !problem.wasAccepted();
        isSilent = problem.wasAccepted() && !problem.hasResponded();
    }

    /** Returns whether an admin request has failed because nothing accepted a connection at the address. */
    public boolean isUnreachable() {
        return isUnreachable;
    }

    /** Returns whether the connection was accepted, but no node has responded on it, as with a proxy before a dead node. */
    public boolean isSilent() {
        return isSilent;
    }
}

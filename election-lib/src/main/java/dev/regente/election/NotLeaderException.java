package dev.regente.election;

/** Thrown if work was not started because this node does not lead. Try the leader, or try again later. */
public final class NotLeaderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. It is public so that custom implementations of {@link LeaderElection} can throw it. */
    public NotLeaderException(String message) {
        super(message);
    }
}

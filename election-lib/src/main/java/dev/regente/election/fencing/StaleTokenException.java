package dev.regente.election.fencing;

/**
 * Thrown when a guard refuses a token because it has seen a larger one: its sender no longer leads. The work was not
 * started, or is undone with its transaction. Stop acting as leader; another attempt with this token never succeeds.
 */
public final class StaleTokenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long token;
    private final long highest;

    /**
     * Creates the exception for a refusal that does not name the larger token, such as {@link FencingHeader#STALE_STATUS}.
     *
     * @param resource the name of the guarded resource, for the message
     */
    public StaleTokenException(String resource, long token) {
        super("the token " + token + " is stale: " + resource + " has seen the token of a newer leader");
        this.token = token;
        this.highest = 0;
    }

    /** Creates the exception for a guard of {@code resource} that has seen the token {@code highest}. */
    public StaleTokenException(String resource, long token, long highest) {
        super("the token " + token + " is stale: " + resource + " has seen " + highest
                + ", the token of a newer leader. If every new leader is refused, the tokens have started again, as when"
                + " new data directories meet an old guard: raise them above " + highest
                + " with ElectionRequest.TermFloor, or stop all nodes and reset the guard");
        this.token = token;
        this.highest = highest;
    }

    /** Returns the token that was refused. */
    public long token() {
        return token;
    }

    /** Returns the largest token that the guard had seen, or 0 if that is unknown. */
    public long highest() {
        return highest;
    }
}

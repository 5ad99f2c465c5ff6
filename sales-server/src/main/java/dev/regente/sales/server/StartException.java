package dev.regente.sales.server;

import dev.regente.election.ElectionStartException;
import dev.regente.sales.database.DatabaseException;

/** Thrown when a node cannot start. The message is one line that says what to do. */
public final class StartException extends Exception {
    StartException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns whether a later start may succeed without changes to the command line or configuration. */
    boolean isTemporary() {
        for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof DatabaseException database && (database.isRetryable() || database.isDiskFailure())) {
                return true;
            }
        }
        return ElectionStartException.isTemporary(this);
    }
}

package dev.regente.election.runtime;

import org.jspecify.annotations.Nullable;

/** Thrown if a node cannot become a candidate. The same attempt may succeed later. */
public final class RegistrationException extends Exception {
    private static final long serialVersionUID = 1L;

    RegistrationException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

package dev.regente.election.net;

/** Thrown if a key or a certificate cannot be used. The message is one line that says what to do, without secrets. */
public final class CredentialException extends Exception {
    private static final long serialVersionUID = 1L;

    CredentialException(String message) {
        super(message);
    }

    CredentialException(String message, Throwable cause) {
        super(message, cause);
    }
}

package dev.regente.election.security;

/**
 * Thrown if the other side cannot authenticate itself. The message is for the logs of both sides and contains no
 * secret.
 */
public final class HandshakeRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    HandshakeRefusedException(String message) {
        super(message);
    }
}

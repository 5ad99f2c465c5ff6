package dev.regente.election.net;

/**
 * Thrown if the other side of a connection cannot authenticate itself. The message contains no secret, because it is
 * logged on both sides.
 */
public final class HandshakeRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    HandshakeRefusedException(String message) {
        super(message);
    }
}

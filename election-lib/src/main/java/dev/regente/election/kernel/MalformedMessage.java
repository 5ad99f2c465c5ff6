package dev.regente.election.kernel;

/**
 * Thrown for bytes that are not a valid message. The receiving node drops and counts them, and logs this once per peer.
 */
public final class MalformedMessage extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. {@code message} says what is wrong with the bytes, and never contains them. */
    public MalformedMessage(String message) {
        super(message);
    }
}

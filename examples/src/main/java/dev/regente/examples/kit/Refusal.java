package dev.regente.examples.kit;

import java.util.Arrays;

/**
 * Thrown to refuse a client's request. The server catches it and sends it to the client as an error reply. A refused
 * request has normally changed nothing. The one special case is a refusal created by {@link #unknownOutcome}: that
 * request may have been executed, so the client must retry it with the same request id.
 */
public final class Refusal extends RuntimeException {
    private static final String UNKNOWN_OUTCOME = "outcome.unknown";

    private final String code;
    private final transient Object[] message;

    /**
     * Creates a refusal.
     *
     * @param code the error code of the reply, such as 404
     * @param message the key of a message in {@link Messages}, followed by its values; empty if the reply consists of
     *     the code alone
     */
    public Refusal(String code, Object... message) {
        super(code + " " + Arrays.toString(message));
        this.code = code;
        this.message = message;
    }

    /** Creates the refusal that tells the client that its request failed, but may nevertheless have been executed. */
    public static Refusal unknownOutcome() {
        return new Refusal("503", UNKNOWN_OUTCOME);
    }

    /** Throws a refusal with the given code and message unless the condition is true. */
    public static void unless(boolean condition, String code, Object... message) {
        if (!condition) {
            throw new Refusal(code, message);
        }
    }

    /**
     * Returns the error reply {@code ["ERRO", code, message]}. If the outcome of the request is unknown, {@code "?"} is
     * appended as a fourth element. A refusal without a message gives just {@code [code]}.
     */
    public Line toLine(Messages texts) {
        if (message.length == 0) {
            return Line.of(code);
        }
        String name = String.valueOf(message[0]);
        Line reply = Line.of("ERRO", code, texts.format(name, Arrays.copyOfRange(message, 1, message.length)));
        return name.equals(UNKNOWN_OUTCOME) ? reply.with("?") : reply;
    }
}

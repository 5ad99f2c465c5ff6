package dev.regente.examples.kit;

import java.util.Arrays;

/**
 * Thrown to refuse a request; the server sends it to the client as an error reply. The request has changed nothing,
 * except with {@link #unknownOutcome}, after which the client must retry with the same id.
 */
public final class Refusal extends RuntimeException {
    private static final String UNKNOWN_OUTCOME = "outcome.unknown";

    private final String code;
    private final transient Object[] sentence;

    /**
     * Creates a refusal.
     *
     * @param code the code of the reply, such as 404
     * @param sentence the key of a message in {@link Messages}, followed by its values; empty if the reply consists of
     *     the code alone
     */
    public Refusal(String code, Object... sentence) {
        super(code + " " + Arrays.toString(sentence));
        this.code = code;
        this.sentence = sentence;
    }

    /** Creates a refusal of a request that may have been carried out. */
    public static Refusal unknownOutcome() {
        return new Refusal("503", UNKNOWN_OUTCOME);
    }

    /** Throws a refusal if a condition does not hold. */
    public static void unless(boolean condition, String code, Object... sentence) {
        if (!condition) {
            throw new Refusal(code, sentence);
        }
    }

    /** Returns the reply: {@code ["ERRO", code, sentence]}, with {@code "?"} at its end if the outcome is unknown. */
    public Line toLine(Messages texts) {
        if (sentence.length == 0) {
            return Line.of(code);
        }
        String name = String.valueOf(sentence[0]);
        Line reply = Line.of("ERRO", code, texts.text(name, Arrays.copyOfRange(sentence, 1, sentence.length)));
        return name.equals(UNKNOWN_OUTCOME) ? reply.with("?") : reply;
    }
}

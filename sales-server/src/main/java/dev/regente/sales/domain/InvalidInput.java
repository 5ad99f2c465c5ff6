package dev.regente.sales.domain;

/** Thrown for an invalid text or number from a user; the message says what is wrong and what to enter. */
public final class InvalidInput extends IllegalArgumentException {
    private final String field;

    /**
     * Creates the exception.
     *
     * @param field the name of the field as the user knows it
     * @param reason one sentence for the user who entered the value
     */
    public InvalidInput(String field, String reason) {
        super(reason);
        this.field = field;
    }

    /** Returns the name of the invalid field. */
    public String field() {
        return field;
    }
}

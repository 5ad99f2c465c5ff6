package dev.regente.sales.domain;

/**
 * A CPF, the eleven-digit Brazilian taxpayer number. The constructor does not verify the two check digits, because
 * widely used sample numbers have wrong check digits. A server can verify them with {@link #hasValidCheckDigits}.
 *
 * @param digits exactly eleven ASCII digits
 */
public record Cpf(String digits) implements Comparable<Cpf> {
    private static final int LENGTH = 11;

    /** Throws unless the text is eleven digits. */
    public Cpf {
        if (digits.length() != LENGTH || !InputValidation.areDigits(digits, 0, LENGTH)) {
            throw new InvalidInput("cpf", "a CPF must have exactly 11 digits");
        }
    }

    /** Parses eleven digits, with or without the usual punctuation. */
    public static Cpf parse(String text) {
        return new Cpf(text.length() == LENGTH ? text : text.replaceAll("[\\s.-]", ""));
    }

    /** Returns whether the last two digits are the check digits of the first nine. */
    public boolean hasValidCheckDigits() {
        // Eleven equal digits pass the check, but no such number was ever issued.
        boolean allEqual = digits.chars().distinct().count() == 1;
        return !allEqual && digitAt(9) == computeCheckDigit(9) && digitAt(10) == computeCheckDigit(10);
    }

    private int digitAt(int i) {
        return digits.charAt(i) - '0';
    }

    private int computeCheckDigit(int count) {
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += digitAt(i) * (count + 1 - i);
        }
        int rest = sum % 11;
        return rest < 2 ? 0 : 11 - rest;
    }

    @Override
    public int compareTo(Cpf other) {
        return digits.compareTo(other.digits);
    }

    /** Shows only the last two digits, to keep complete CPFs out of logs. */
    @Override
    public String toString() {
        return "*********" + digits.substring(LENGTH - 2);
    }
}

package dev.regente.sales.domain;

/** A positive amount of money. It is stored as a whole number of cents, to avoid floating-point rounding errors. */
public record Cents(long value) {

    /** The largest amount, 99,999,999.99, which has ten digits. */
    public static final long MAX = 9_999_999_999L;

    private static final int MAX_TEXT = 32;

    /** Throws if the amount is not positive or too large. */
    public Cents {
        if (value < 1) {
            throw new InvalidInput("amount", "the amount must be more than zero");
        }
        if (value > MAX) {
            throw new InvalidInput("amount", "the amount must be at most " + format(MAX));
        }
    }

    /**
     * Parses an amount such as {@code 199.90}, {@code 199,90} or {@code 199}. The text must consist of digits,
     * optionally followed by a comma or dot and one or two decimals. Signs, exponents and thousands separators are not
     * allowed.
     *
     * @throws InvalidInput if the text is not such an amount, or the amount is zero or too large
     */
    public static Cents parse(String text) {
        String trimmed = text.strip();
        if (trimmed.isEmpty() || trimmed.length() > MAX_TEXT) {
            throw new InvalidInput("amount", "give an amount such as 199.90 or 199,90");
        }
        if (trimmed.startsWith("-")) {
            throw new InvalidInput("amount", "the amount must be more than zero, not negative");
        }
        if (InputValidation.hasCharacter(trimmed, c -> (c < '0' || c > '9') && c != '.' && c != ',')) {
            throw new InvalidInput("amount", "write the amount with digits only, such as 199.90 or 199,90");
        }
        String[] parts = trimmed.replace('.', ',').split(",", -1);
        String last = parts[parts.length - 1];
        if (parts.length > 2) {
            throw new InvalidInput(
                    "amount",
                    "the amount has more than one separator: write it like 1999.90, without thousands separators");
        }
        if (parts[0].isEmpty() || last.isEmpty()) {
            throw new InvalidInput("amount", "the amount needs digits on both sides of the separator, such as 0.50");
        }
        if (parts.length == 2 && last.length() > 2) {
            throw new InvalidInput("amount", "the amount has more than two decimals: the smallest unit is one cent");
        }
        String digits = parts[0] + (parts.length == 2 ? last + "0" : "00").substring(0, 2);
        long cents = 0;
        for (int i = 0; i < digits.length() && cents <= MAX; i++) {
            cents = 10 * cents + digits.charAt(i) - '0';
        }
        return new Cents(cents);
    }

    /** Formats a sum with a dot and two decimals, such as {@code 1670.00}. */
    public static String format(long cents) {
        long units = Math.abs(cents) / 100;
        long rest = Math.abs(cents) % 100;
        return (cents < 0 ? "-" : "") + units + (rest < 10 ? ".0" : ".") + rest;
    }

    @Override
    public String toString() {
        return format(value);
    }
}

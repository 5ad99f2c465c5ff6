package dev.regente.examples.atm;

import dev.regente.examples.kit.Refusal;

/** Parses and formats amounts of money. Amounts are whole cents, which avoids floating-point rounding. */
public final class Money {
    /**
     * The maximum number of digits of an amount in cents. It limits one operation to R$ 99.999.999,99, in Brazilian
     * notation.
     */
    private static final int MAX_DIGITS = 10;

    private Money() {}

    /**
     * Parses a positive amount such as {@code 50}, {@code 50,5}, {@code R$ 50.00} or {@code 1.234,56}.
     *
     * @return the amount in cents, which is at least 1
     * @throws Refusal for any other text, such as an amount with a sign or an inner space, or the ambiguous {@code
     *     1.234}
     */
    public static long parseCents(String text) {
        String typed = text.strip().replaceFirst("^[Rr]\\$[\\s\\u00a0\\u202f]*", "");
        if (typed.matches("[0-9]{1,3}([.,])[0-9]{3}(\\1[0-9]{3})*(?!\\1)[.,][0-9]{2}")) {
            typed = typed.replaceAll("[.,](?=.*[.,])", "");
        }
        boolean ambiguous = typed.matches("[0-9]{1,3}[.,][0-9]{3}");
        Refusal.unless(!ambiguous, "400", "amount.ambiguous", typed, typed.replaceAll("[.,]", ""));
        Refusal.unless(typed.matches("[0-9]{1,20}([.,][0-9]{1,2})?"), "400", "amount.invalid");
        String[] parts = typed.split("[.,]");
        String decimals = parts.length > 1 ? (parts[1] + "0").substring(0, 2) : "00";
        String digits = (parts[0] + decimals).replaceFirst("^0+", "");
        Refusal.unless(!digits.isEmpty(), "400", "amount.zero");
        Refusal.unless(digits.length() <= MAX_DIGITS, "400", "amount.large");
        return Long.parseLong(digits);
    }

    /** Formats an amount as it is sent in the protocol, such as {@code 1234,50}. */
    public static String formatPlain(long cents) {
        return (cents < 0 ? "-" : "") + Math.abs(cents) / 100 + "," + (Math.abs(cents) % 100 < 10 ? "0" : "")
                + Math.abs(cents) % 100;
    }

    /** Formats an amount for people: {@code R$ 1.234,50}. */
    public static String formatForDisplay(long cents) {
        return "R$ " + formatForDisplay(formatPlain(cents));
    }

    /** Inserts thousands separators: {@code 1234,50} becomes {@code 1.234,50}. */
    static String formatForDisplay(String text) {
        return text.replaceAll("(?<=[0-9])(?=([0-9]{3})+,)", ".");
    }
}

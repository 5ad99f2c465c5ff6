package dev.regente.sales.table;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/**
 * Evidence that the sum of a file may be wrong, with the {@link Answers} that settle it.
 *
 * @param column the heading of the column in question; empty if there is none
 * @param stops false if the lines in question are bad lines already, so that none of them would be recorded
 */
public record Doubt(Kind kind, String column, boolean stops, List<Choice> choices) {
    /** What is in question. */
    public enum Kind {
        /** Which column has the amounts; each choice is a column. */
        AMOUNT,
        /** What the values of a column mean; each choice is a value. */
        VALUES,
        /** Whether an amount that repeats under one order number counts once; the choices are "once" and "each". */
        ORDER,
        /** Whether amounts are in another currency; each choice is a currency. */
        CURRENCY,
        /** Which stores the names mean that the servers lack; each choice is a name. */
        STORE,
        /** What explains that the sum is not the expected one; a choice with an answer gives that sum, one without is an unused column. */
        TOTAL;

        /** Returns the name for programs and for the keys of messages. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A column or value, with the number and the sum of its lines.
     *
     * @param answers the possible answers; empty for a value that is known, and only shown for comparison
     */
    public record Choice(String text, int lines, BigDecimal sum, List<String> answers) {}
}

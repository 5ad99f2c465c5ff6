package dev.regente.sales.table;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/**
 * A question that the user must answer because the total of a file could otherwise be wrong. Each choice lists the
 * import options ({@link ImportAnswers}) that select it.
 *
 * @param kind what the question is about
 * @param column the heading of the column in question; empty if there is none
 * @param stops whether the import stops until the question is answered. It is false if the affected lines are invalid
 *     anyway, so that they cannot add wrong amounts to the total
 * @param choices the columns or values that the user is asked about
 */
public record ImportQuestion(Kind kind, String column, boolean stops, List<Choice> choices) {
    /** The subject of a question. */
    public enum Kind {
        /** Which column has the amounts; each choice is a column. */
        AMOUNT,
        /** What the values of a column mean; each choice is a value. */
        VALUES,
        /** Whether an amount that repeats under one order number counts once; the choices are "once" and "each". */
        ORDER,
        /** Whether amounts are in another currency; each choice is a currency. */
        CURRENCY,
        /** Which encoding a text has; each choice is one of its words in some encoding, without lines or a sum. */
        ENCODING,
        /** Whether the lines of a file without dates are sales of today; the only choice is today's date. */
        DATE,
        /** Which stores are meant by names that the servers do not know; each choice is a name. */
        STORE,
        /**
         * Why the total differs from the total that the user expected. Each choice is a possible cause. If the choice
         * has an import option, that option would give the expected total. Otherwise the choice is an unused column
         * whose sum equals the difference.
         */
        TOTAL;

        /** Returns the lower-case name, which is used in JSON output and in message keys. */
        public String lowerCaseName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One choice in a question, such as a column or a cell value.
     *
     * @param text the heading or value that is shown to the user
     * @param lines the number of lines that the choice concerns
     * @param sum the total amount of those lines
     * @param answers the import options that the user can give for this choice; empty if the meaning of the value is
     *     already known and it is shown only for comparison
     */
    public record Choice(String text, int lines, BigDecimal sum, List<String> answers) {}
}

package dev.regente.sales.file;

/**
 * What the user says about lines that resemble a sale of the day before or after. The importer cannot know whether that
 * is another sale, or the same one as release 0.9 or earlier dated it. The answer depends on the days and not on the
 * file's headings, so it is no part of a saved layout.
 */
public enum OtherDays {
    /** Like {@link #RECORDED}, but the caller must record nothing if there is a {@link Question}. */
    UNANSWERED,
    /** A line is similar only to sales of its own day. An equal id still counts on any day. */
    NEW,
    /**
     * Such lines are left out where the rest of the file suggests an overlap. They use up their sales, so an equal line
     * of the next day may then count as new.
     */
    RECORDED;

    /**
     * The number of lines that depend on the answer, and one of them with the sale that it resembles.
     *
     * @param text the beginning of the line
     * @param store the store of both the line and the sale
     * @param amount the amount of both
     * @param date the line's ISO date in the shop's zone
     * @param saleDate the ISO date of the recorded sale
     */
    public record Question(
            int lines, int line, String text, String store, String amount, String date, String saleDate) {}
}

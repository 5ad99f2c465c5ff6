package dev.regente.sales.file.text;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.util.regex.Pattern;

/**
 * Keeps text from running as a formula when a spreadsheet opens a CSV export of the sales client or server: an apostrophe is
 * put before it.
 */
public final class CsvEscaper {
    /**
     * Matches the start of a formula at the beginning of a field or after a semicolon. The semicolon matters because a
     * spreadsheet program with Portuguese settings starts a new cell there, even in a comma-separated file.
     */
    private static final Pattern FORMULA = Pattern.compile("(^|;[\\s\"]*)('*[=+@-])");

    private static final Pattern ESCAPED = Pattern.compile("(^|;[\\s\"]*)'('*[=+@-])");

    /**
     * Like {@link #FORMULA}, but also matches after a comma, where a spreadsheet program with English settings starts a
     * new cell.
     */
    private static final Pattern ANY_FORMULA = Pattern.compile("(^|[;,][\\s\"]*)('*[=+@-])");

    private static final Pattern ANY_ESCAPED = Pattern.compile("(^|[;,][\\s\"]*)'('*[=+@-])");

    private CsvEscaper() {}

    /** Returns the text with an apostrophe before each formula, for a line with semicolons or with commas. */
    public static String escape(String text, boolean semicolons) {
        return (semicolons ? ANY_FORMULA : FORMULA).matcher(text).replaceAll("$1'$2");
    }

    /** Returns the format of an export. Text with a comma is quoted even between semicolons, but an amount never is. */
    public static CsvWriter.CsvWriterBuilder createFormat(boolean semicolons, int amountColumn) {
        return CsvWriter.builder().fieldSeparator(semicolons ? ';' : ',').quoteStrategy(new QuoteStrategy() {
            @Override
            public boolean quoteValue(int line, int column, String value) {
                return column != amountColumn && value.contains(",");
            }
        });
    }

    /**
     * Returns the original text of a field, without the apostrophes that were put before formulas.
     *
     * @param semicolons whether the field comes from a semicolon-separated line
     */
    public static String unescape(String field, boolean semicolons) {
        return (semicolons ? ANY_ESCAPED : ESCAPED).matcher(field).replaceAll("$1$2");
    }
}

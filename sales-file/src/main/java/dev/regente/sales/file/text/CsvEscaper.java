package dev.regente.sales.file.text;

import java.util.regex.Pattern;

/**
 * Formats the fields of a CSV file. A field that contains a separator is quoted, and quotes inside it are doubled. An
 * apostrophe is put before text that a spreadsheet would run as a formula. The sales server escapes its CSV exports in
 * the same way.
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

    /** Escapes and quotes a text for use as a field of a comma-separated line. */
    public static String formatCommaSeparatedField(String text) {
        String escaped = FORMULA.matcher(text).replaceAll("$1'$2");
        return quoteIfNeeded(escaped, escaped.indexOf(',') >= 0);
    }

    /** Escapes and quotes a text for use as a field of a semicolon-separated line. */
    public static String formatSemicolonSeparatedField(String text) {
        String escaped = ANY_FORMULA.matcher(text).replaceAll("$1'$2");
        return quoteIfNeeded(escaped, escaped.indexOf(';') >= 0 || escaped.indexOf(',') >= 0);
    }

    private static String quoteIfNeeded(String text, boolean holdsSeparator) {
        return holdsSeparator || text.indexOf('"') >= 0 ? '"' + text.replace("\"", "\"\"") + '"' : text;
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

package dev.regente.sales.file.text;

import java.util.regex.Pattern;

/**
 * Formats the fields of a CSV file. A field that contains a separator is quoted, and quotes inside it are doubled. An
 * apostrophe is put before text that a spreadsheet would run as a formula, as in the server's own files.
 */
public final class CsvLine {
    /**
     * The start of a formula, also after a semicolon: spreadsheets in Portuguese start a new field there, whatever the
     * separator is.
     */
    private static final Pattern FORMULA = Pattern.compile("(^|;[\\s\"]*)('*[=+@-])");

    private static final Pattern ESCAPED = Pattern.compile("(^|;[\\s\"]*)'('*[=+@-])");

    /** The start of a formula, also after a comma, where spreadsheets in English start a new field. */
    private static final Pattern ANY_FORMULA = Pattern.compile("(^|[;,][\\s\"]*)('*[=+@-])");

    private static final Pattern ANY_ESCAPED = Pattern.compile("(^|[;,][\\s\"]*)'('*[=+@-])");

    private CsvLine() {}

    /** Returns a field for a line with commas. */
    public static String field(String text) {
        String escaped = FORMULA.matcher(text).replaceAll("$1'$2");
        return quoted(escaped, escaped.indexOf(',') >= 0);
    }

    /** Returns a field for a line with semicolons. */
    public static String spreadsheetField(String text) {
        String escaped = ANY_FORMULA.matcher(text).replaceAll("$1'$2");
        return quoted(escaped, escaped.indexOf(';') >= 0 || escaped.indexOf(',') >= 0);
    }

    private static String quoted(String text, boolean holdsSeparator) {
        return holdsSeparator || text.indexOf('"') >= 0 ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    /** Returns the original text of a field, without the apostrophes put before formulas. */
    public static String unescape(String field, boolean semicolons) {
        return (semicolons ? ANY_ESCAPED : ESCAPED).matcher(field).replaceAll("$1$2");
    }
}

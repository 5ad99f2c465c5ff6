package dev.regente.sales.file.parse;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.text.TextSanitizer;
import dev.regente.sales.table.Table;
import java.util.regex.Pattern;

/** Thrown for a line that is not a valid sale. */
public final class InvalidLineException extends Exception {
    private static final Pattern LONG_WHITESPACE = Pattern.compile("\\s{10,}");

    private final String reason;
    private final String value;

    /**
     * Creates an error that is caused by one value.
     *
     * @param reason the error code, which is also the key for translating the message
     * @param detail the message in English. A pair of braces in the message is replaced by {@code value} in quotes.
     * @param value the invalid value, or an empty string
     */
    public InvalidLineException(String reason, String detail, String value) {
        super(detail.replace("{}", "'" + abbreviate(value) + "'"), null, false, false);
        this.reason = reason;
        this.value = abbreviate(value);
    }

    /** Creates an error that is not caused by a single value. */
    public InvalidLineException(String reason, String detail) {
        this(reason, detail, "");
    }

    /**
     * Prepares a value for an error message. Long runs of spaces are collapsed, so that the rest of the value fits into
     * the message.
     */
    private static String abbreviate(String value) {
        return TextSanitizer.sanitize(LONG_WHITESPACE.matcher(value).replaceAll(" … "));
    }

    public String reason() {
        return reason;
    }

    public String value() {
        return value;
    }

    /** Returns this error as a {@link BadLine} for the given line. */
    public BadLine toBadLine(Table.Line line) {
        return new BadLine(line.number(), reason, getMessage(), line.text(), value);
    }
}

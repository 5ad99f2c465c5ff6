package dev.regente.sales.file.parse;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.text.SafeText;
import dev.regente.sales.table.Table;
import java.util.regex.Pattern;

/** Thrown for a line that is not a valid sale. */
public final class InvalidLine extends Exception {
    private static final Pattern WIDE_GAP = Pattern.compile("\\s{10,}");

    private final String reason;
    private final String value;

    /**
     * @param reason the key of the message
     * @param detail the message in English, which may contain {@code {}} for the quoted value
     * @param value the wrong value in the line, or an empty text
     */
    public InvalidLine(String reason, String detail, String value) {
        super(detail.replace("{}", "'" + abbreviate(value) + "'"), null, false, false);
        this.reason = reason;
        this.value = abbreviate(value);
    }

    /** Creates an error that is not caused by a single value. */
    public InvalidLine(String reason, String detail) {
        this(reason, detail, "");
    }

    /** Collapses long runs of spaces, so that the text after them fits into the message. */
    private static String abbreviate(String value) {
        return SafeText.of(WIDE_GAP.matcher(value).replaceAll(" … "));
    }

    public String reason() {
        return reason;
    }

    public String value() {
        return value;
    }

    /** Returns this error as a {@link BadLine} for the given line. */
    public BadLine at(Table.Line line) {
        return new BadLine(line.number(), reason, getMessage(), line.text(), value);
    }
}

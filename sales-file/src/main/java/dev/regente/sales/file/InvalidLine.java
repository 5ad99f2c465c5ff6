package dev.regente.sales.file;

import dev.regente.sales.table.Table;
import java.util.regex.Pattern;

/** Thrown for a line that is not a valid sale. */
final class InvalidLine extends Exception {
    private static final Pattern WIDE_GAP = Pattern.compile("\\s{10,}");

    private final String reason;
    private final String value;

    /**
     * @param reason the key of the message
     * @param detail the message in English, which may contain {@code {}} for the quoted value
     * @param value the wrong value in the line, or an empty text
     */
    InvalidLine(String reason, String detail, String value) {
        super(detail.replace("{}", "'" + shown(value) + "'"), null, false, false);
        this.reason = reason;
        this.value = shown(value);
    }

    /** Creates a fault of the whole line. */
    InvalidLine(String reason, String detail) {
        this(reason, detail, "");
    }

    /** Shortens wide gaps, so that the text after them is still shown. */
    private static String shown(String value) {
        return SafeText.of(WIDE_GAP.matcher(value).replaceAll(" … "));
    }

    String reason() {
        return reason;
    }

    String value() {
        return value;
    }

    BadLine at(Table.Line line) {
        return new BadLine(line.number(), reason, getMessage(), line.text(), value);
    }
}

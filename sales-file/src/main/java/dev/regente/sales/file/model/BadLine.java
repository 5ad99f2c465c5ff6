package dev.regente.sales.file.model;

/**
 * A line of a file that is not a valid sale.
 *
 * @param line the line number, starting at 1
 * @param reason the error code from the server or the parser, which is also the key for translating the message
 * @param detail the message in English
 * @param text the line as it is in the file, so that it can be copied to a file of rejected lines
 * @param value the invalid value, or an empty string if no single value caused the error
 */
public record BadLine(int line, String reason, String detail, String text, String value) {
    /** Creates a bad line whose error is not caused by a single value. */
    public BadLine(int line, String reason, String detail, String text) {
        this(line, reason, detail, text, "");
    }
}

package dev.regente.sales.table;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** The lines of a table, read one at a time from the first to the last. */
public interface Table extends Closeable {
    /**
     * One line of the table. It spans several lines of text if a quoted cell contains a line break.
     *
     * @param number the line number, starting at 1, as editors and spreadsheets show it
     * @param cells the cells without surrounding white space, or an empty list if the line is unreadable
     * @param text the line as it is in the file, or the cells of a sheet joined by semicolons
     * @param fault the message key of the error that makes the line unreadable, or null
     */
    record Line(int number, List<String> cells, String text, String fault) {
        /** Returns whether the line is readable and all its cells are empty. */
        public boolean isBlank() {
            for (String cell : cells) {
                if (!cell.isEmpty()) {
                    return false;
                }
            }
            return fault == null;
        }
    }

    /** Returns the next line, or null at the end. */
    Line next() throws IOException;
}

package dev.regente.sales.file;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import dev.regente.sales.file.id.SaleIdGenerator;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.text.CsvEscaper;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a CSV file of sales that the sales client or server has exported in its format for programs. Each line is one
 * sale with the id under which it was recorded. Unlike {@link SalesFile}, this class does not try to detect the file's
 * format, and rejects a file in any other format.
 */
public final class SalesExportReader implements Closeable {
    private static final List<String> REQUIRED = List.of("id", "date", "store", "seller", "amount", "voided");
    /** It gets one line at a time, so that a stray quote cannot swallow the next. */
    private static final CsvReader.CsvReaderBuilder CSV = CsvReader.builder().allowUnclosedQuote(false);

    /** The maximum line length in characters, which is several times that of any exported line. */
    private static final int MAX_LINE = 8192;

    /** The sale on one line of the file, whether that sale was voided, and its currency, which is null in older exports. */
    public record Entry(SaleRow sale, boolean voided, String currency) {}

    /** Thrown if a line is not in the export format. */
    public static final class NotAnExportException extends IOException {
        private final int line;

        NotAnExportException(int line) {
            super("line " + line + " is not in the export format");
            this.line = line;
        }

        /** Returns the line number, starting at 1. */
        public int line() {
            return line;
        }
    }

    private final BufferedReader in;
    private List<String> columns = List.of();
    private int line;

    /** Opens the file. */
    public SalesExportReader(Path file) throws IOException {
        in = Files.newBufferedReader(file);
    }

    /** Reads and returns the next sale, or empty at the end of the file. */
    public Optional<Entry> readNextSale() throws IOException {
        if (line == 0) {
            columns = splitIntoFields(readNonEmptyLine().orElse("").replace("\uFEFF", ""));
            requireExportFormat(columns.containsAll(REQUIRED));
        }
        Optional<String> text = readNonEmptyLine();
        return text.isEmpty() ? Optional.empty() : Optional.of(parseLine(text.get()));
    }

    /** Returns the next line that is not empty. */
    private Optional<String> readNonEmptyLine() throws IOException {
        StringBuilder text = new StringBuilder();
        line++;
        try {
            for (int c = in.read(); c >= 0 && (c != '\n' || text.isEmpty()); c = in.read()) {
                if (c == '\n') {
                    line++;
                } else if (c != '\r') {
                    requireExportFormat(text.length() < MAX_LINE);
                    text.append((char) c);
                }
            }
        } catch (CharacterCodingException e) {
            throw new NotAnExportException(line);
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text.toString());
    }

    private List<String> splitIntoFields(String text) throws NotAnExportException {
        try {
            return CSV.ofSingleCsvRecord(text).getFields().stream()
                    .map(field -> CsvEscaper.unescape(field, false))
                    .toList();
        } catch (CsvParseException e) {
            throw new NotAnExportException(line);
        }
    }

    private Entry parseLine(String text) throws NotAnExportException {
        List<String> fields = splitIntoFields(text);
        requireExportFormat(fields.size() == columns.size());
        Map<String, String> cells = new HashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            if (!fields.get(i).isEmpty()) {
                cells.put(columns.get(i), fields.get(i));
            }
        }
        requireExportFormat(cells.keySet().containsAll(REQUIRED));
        String amount = cells.get("amount");
        requireExportFormat(SaleIdGenerator.isValidId(cells.get("id"))
                && amount.matches("-?[0-9]+\\.[0-9]{2}")
                && cells.get("voided").matches("yes|no")
                && isDate(cells.get("date")));
        SaleRow sale = new SaleRow(
                line,
                cells.get("id"),
                cells.get("store"),
                amount,
                cells.get("date"),
                cells.get("seller"),
                cells.get("product"),
                cells.get("note"),
                text,
                new SaleDetails(
                        amount.startsWith("-"), cells.get("original"), cells.get("payment"), cells.get("customer")));
        return new Entry(sale, cells.get("voided").equals("yes"), cells.get("currency"));
    }

    private static boolean isDate(String text) {
        try {
            return LocalDate.parse(text).toString().equals(text);
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    private void requireExportFormat(boolean condition) throws NotAnExportException {
        if (!condition) {
            throw new NotAnExportException(line);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

package dev.regente.sales.file;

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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a CSV file in the machine-readable export format of the client and the server. Unlike {@link SalesFile}, it
 * detects nothing: each line is one sale with its recorded id, and a file in any other format is rejected.
 */
public final class SalesExportReader implements Closeable {
    private static final List<String> REQUIRED = List.of("id", "date", "store", "seller", "amount", "voided");
    private static final Pattern FIELD = Pattern.compile("\\G(?:\"((?:[^\"]++|\"\")*+)\"|([^\",]*+))(,|\\z)");

    /** The maximum line length in characters, which is several times that of any exported line. */
    private static final int MAX_LINE = 8192;

    /** One line of the file. */
    public record Entry(SaleRow sale, boolean voided) {}

    /** Thrown if a line is not in the export format. */
    public static final class NotAnExport extends IOException {
        private final int line;

        NotAnExport(int line) {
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
    public Optional<Entry> next() throws IOException {
        if (line == 0) {
            columns = split(readNonEmptyLine().orElse("").replace("\uFEFF", ""));
            require(columns.containsAll(REQUIRED));
        }
        Optional<String> text = readNonEmptyLine();
        return text.isEmpty() ? Optional.empty() : Optional.of(parse(text.get()));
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
                    require(text.length() < MAX_LINE);
                    text.append((char) c);
                }
            }
        } catch (CharacterCodingException e) {
            throw new NotAnExport(line);
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text.toString());
    }

    private List<String> split(String text) throws NotAnExport {
        List<String> fields = new ArrayList<>();
        Matcher field = FIELD.matcher(text);
        do {
            require(field.find());
            String plain =
                    field.group(1) == null ? field.group(2) : field.group(1).replace("\"\"", "\"");
            fields.add(CsvEscaper.unescape(plain, false));
        } while (!field.group(3).isEmpty());
        return fields;
    }

    private Entry parse(String text) throws NotAnExport {
        List<String> fields = split(text);
        require(fields.size() == columns.size());
        Map<String, String> cells = new HashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            if (!fields.get(i).isEmpty()) {
                cells.put(columns.get(i), fields.get(i));
            }
        }
        require(cells.keySet().containsAll(REQUIRED));
        String amount = cells.get("amount");
        require(SaleIdGenerator.VALID_ID.matcher(cells.get("id")).matches()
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
        return new Entry(sale, cells.get("voided").equals("yes"));
    }

    private static boolean isDate(String text) {
        try {
            return LocalDate.parse(text).toString().equals(text);
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    private void require(boolean condition) throws NotAnExport {
        if (!condition) {
            throw new NotAnExport(line);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

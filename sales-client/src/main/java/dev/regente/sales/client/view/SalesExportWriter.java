package dev.regente.sales.client.view;

import com.fasterxml.jackson.databind.JsonNode;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import dev.regente.sales.file.text.CsvEscaper;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/**
 * Writes exported sales to a CSV file or an Excel workbook that the command {@code regente sales import} can read. In
 * every format, text that users entered is written so that a spreadsheet does not run it as a formula.
 */
public abstract class SalesExportWriter implements Closeable {
    private static final List<String> FIELDS = List.of(
            "id",
            "date",
            "store",
            "seller",
            "amount",
            "product",
            "note",
            "voided",
            "payment",
            "customer",
            "original",
            "currency");

    /** The format of the file, which depends on the program that will read it. */
    public enum Form {
        /** CSV with commas, decimal points and English headings. */
        PROGRAMS,
        /**
         * CSV with semicolons and decimal commas. A byte-order mark makes spreadsheets read accented letters correctly.
         */
        SPREADSHEET,
        /** An Excel workbook with real dates and numbers. */
        WORKBOOK
    }

    private SalesExportWriter() {}

    /** Opens a file for writing. If the file exists, its content is replaced. */
    public static SalesExportWriter open(Path file, Form form, LocalizedMessages texts) throws IOException {
        List<String> names = List.of(texts.formatMessage("export.columns").split(","));
        return switch (form) {
            case PROGRAMS -> new CsvFile(Files.newBufferedWriter(file), FIELDS, false);
            case SPREADSHEET -> new CsvFile(Files.newBufferedWriter(file), names, true);
            case WORKBOOK -> new WorkbookFile(Files.newOutputStream(file), texts.formatMessage("export.sheet"), names);
        };
    }

    /** Writes one sale, which is given as a JSON object from the server's list of sales. */
    public final void add(JsonNode sale, Currency currency) throws IOException {
        List<String> cells = new ArrayList<>();
        for (String field : FIELDS) {
            // Only control characters are replaced, because they could break the line. All other text must stay
            // unchanged, because a later import compares it with the recorded sale.
            String text = sale.path(field).asText("").replaceAll("\\p{Cntrl}", " ");
            cells.add(field.equals("voided") ? sale.path(field).asBoolean() ? "yes" : "no" : text);
        }
        cells.set(FIELDS.indexOf("currency"), currency.getCurrencyCode());
        add(cells);
    }

    /** Writes one row, which has one cell for each column. */
    abstract void add(List<String> cells) throws IOException;

    private static final class CsvFile extends SalesExportWriter {
        private static final int SELLER = FIELDS.indexOf("seller");
        private static final int AMOUNT = FIELDS.indexOf("amount");

        private final CsvWriter out;
        private final boolean spreadsheet;

        CsvFile(BufferedWriter file, List<String> names, boolean spreadsheet) throws IOException {
            this.spreadsheet = spreadsheet;
            file.write(spreadsheet ? "\uFEFF" : "");
            out = CsvEscaper.createFormat(spreadsheet, AMOUNT)
                    .lineDelimiter(spreadsheet ? LineDelimiter.CRLF : LineDelimiter.LF)
                    .build(file);
            out.writeRecord(names);
        }

        @Override
        void add(List<String> cells) throws IOException {
            List<String> written = new ArrayList<>();
            for (int i = 0; i < cells.size(); i++) {
                String text = cells.get(i);
                if (i == AMOUNT) {
                    // A number needs no formula escaping, even if it begins with a minus sign.
                    written.add(spreadsheet ? text.replace('.', ',') : text);
                } else if (i == SELLER) {
                    // Without punctuation, a spreadsheet would read the CPF as a number and drop a leading zero.
                    written.add(
                            spreadsheet ? text.replaceFirst("(\\d{3})(\\d{3})(\\d{3})(\\d{2})", "$1.$2.$3-$4") : text);
                } else {
                    written.add(CsvEscaper.escape(text, spreadsheet));
                }
            }
            try {
                out.writeRecord(written);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }

    private static final class WorkbookFile extends SalesExportWriter {
        private static final int MAX_ROWS = 1_048_576;
        private static final int FLUSH_ROWS = 1_000;

        private final OutputStream out;
        private final Workbook workbook;
        private final Worksheet sheet;
        private int row;

        WorkbookFile(OutputStream file, String title, List<String> names) {
            out = new BufferedOutputStream(file);
            workbook = new Workbook(out, "Regente", "1.0");
            sheet = workbook.newWorksheet(title);
            for (int column = 0; column < names.size(); column++) {
                sheet.value(0, column, names.get(column));
                sheet.style(0, column).bold().set();
                sheet.width(column, column == 0 ? 38 : 16);
            }
            sheet.freezePane(0, 1);
        }

        @Override
        void add(List<String> cells) throws IOException {
            if (++row == MAX_ROWS) {
                throw new IOException("an Excel workbook cannot hold more than " + (MAX_ROWS - 1)
                        + " sales: export a shorter period, or a .csv file");
            }
            for (int column = 0; column < cells.size(); column++) {
                String text = cells.get(column);
                if (column == FIELDS.indexOf("date")) {
                    sheet.value(row, column, LocalDate.parse(text));
                    sheet.style(row, column).format("dd/mm/yyyy").set();
                } else if (column == FIELDS.indexOf("amount")) {
                    sheet.value(row, column, new BigDecimal(text));
                    sheet.style(row, column).format("#,##0.00").set();
                } else {
                    sheet.inlineString(row, column, text);
                }
            }
            if (row % FLUSH_ROWS == 0) {
                sheet.flush();
            }
        }

        @Override
        public void close() throws IOException {
            workbook.finish();
            out.close();
        }
    }
}

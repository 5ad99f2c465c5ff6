package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.ImportAnswers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** The sales of one store in memory, into which tests import files with times in UTC. */
final class ImportedSales implements RecordedSales<RuntimeException> {
    final Map<String, Recorded> sales = new LinkedHashMap<>();
    final Map<UUID, String> imports = new HashMap<>();

    @Override
    public boolean hasSale(String id) {
        return sales.containsKey(id);
    }

    @Override
    public Optional<String> findImportedFileName(UUID id) {
        return Optional.ofNullable(imports.get(id));
    }

    @Override
    public void forEachSale(String store, LocalDate from, LocalDate to, Consumer<Recorded> each) {
        sales.values().stream()
                .filter(sale -> !LocalDate.parse(sale.date()).isBefore(from)
                        && !LocalDate.parse(sale.date()).isAfter(to))
                .forEach(each);
    }

    /** The ways in which a file can hold a time. */
    enum Form {
        TEXT,
        SERIAL_IN_TEXT,
        DATE_CELL,
        NUMBER_CELL,
        TEXT_CELL
    }

    /** A sale at a time in UTC; the id is empty if the file has none. */
    record Line(String id, LocalDateTime time, int amount) {}

    static byte[] write(Form form, List<Line> lines) {
        return write(form, lines, "Amount", "id");
    }

    static byte[] write(Form form, List<Line> lines, String amountHeading, String idHeading) {
        StringBuilder text = new StringBuilder("Created (UTC)," + amountHeading + "," + idHeading + "\n");
        StringBuilder rows =
                new StringBuilder("<row>" + cell("Created (UTC)") + cell(amountHeading) + cell(idHeading) + "</row>");
        for (Line line : lines) {
            String serial = String.valueOf(
                    25_569 + line.time().toInstant(ZoneOffset.UTC).toEpochMilli() / 86_400_000.0);
            String written = form == Form.SERIAL_IN_TEXT
                    ? serial
                    : line.time().toString().replace('T', ' ');
            text.append(written + "," + line.amount() + ".00," + line.id() + "\n");
            String date = form == Form.TEXT_CELL
                    ? cell(written)
                    : "<c s='" + (form == Form.DATE_CELL ? 1 : 0) + "'><v>" + serial + "</v></c>";
            rows.append("<row>" + date + "<c><v>" + line.amount() + "</v></c>" + cell(line.id()) + "</row>");
        }
        return form == Form.TEXT || form == Form.SERIAL_IN_TEXT
                ? text.toString().getBytes(StandardCharsets.UTF_8)
                : Workbooks.zip(Workbooks.parts(rows.toString(), "", Workbooks.STYLES));
    }

    private static String cell(String text) {
        return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
    }

    /** Records the new sales of a file, as {@code --again} does, and returns the keys of its notes. */
    List<String> importFile(Form form, List<Line> lines, ZoneId zone, ZoneId device) throws IOException {
        Upload upload = Upload.check(
                write(form, lines),
                new ImportOptions(null, null, null, "centro", null, zone, device, Map.of(), ImportAnswers.NONE));
        DuplicateFinder finder = upload.summary().duplicateFinder();
        finder.compareWithRecordedSales(
                this, upload.file(), "file", upload.summary().totalsByStore(), true);
        int before = sales.size();
        List<SaleRow> rows = upload.rows();
        for (SaleRow row : rows) {
            finder.selectSaleToRecord(row, false).ifPresent(sent -> {
                Recorded sale = new Recorded(sent.id(), sent.date(), sent.store(), "", sent.amount(), false, false);
                assertThat(sales.computeIfAbsent(sent.id(), id -> sale)).isEqualTo(sale);
            });
        }
        imports.put(upload.file().importId(), "file");
        assertThat(finder.changedCount()).isZero();
        assertThat(sales).hasSize(before + lines.size() - finder.sameCount() - finder.similarCount());

        return upload.summary().notes().stream().map(FileSummary.Note::word).toList();
    }

    List<String> dates() {
        return sales.values().stream().map(Recorded::date).toList();
    }
}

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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The sales of one store in memory, into which tests import files with times in UTC. */
final class ImportedSales implements RecordedSales<RuntimeException> {
    final Map<String, Recorded> sales = new LinkedHashMap<>();
    private final Map<String, List<String>> imports = new HashMap<>();
    private final Set<String> voidedImports = new HashSet<>();

    /** How many lines with an unrecorded id of their own the last import says that it leaves out. */
    int newIdCount;

    /** How many sales the imports have listed. */
    int readCount;

    /** Whether the next imports work like {@code --all}. */
    boolean includesSimilar;

    @Override
    public boolean hasSale(String id) {
        return sales.containsKey(id);
    }

    @Override
    public Optional<Import> findImport(String id) {
        return Optional.ofNullable(imports.get(id))
                .map(ids -> ids.stream()
                        .map(sales::get)
                        .filter(Objects::nonNull)
                        .map(sale ->
                                new StoreDays(sale.store(), LocalDate.parse(sale.date()), LocalDate.parse(sale.date())))
                        .toList())
                .map(days -> new Import("file", voidedImports.contains(id), true, days));
    }

    void voidImports() {
        voidedImports.addAll(imports.keySet());
        sales.replaceAll(
                (id, sale) -> new Recorded(id, sale.date(), sale.store(), "", sale.amount(), State.VOIDED, Set.of()));
    }

    @Override
    public Optional<String> findImportOfVoidedSale(String id) {
        return imports.keySet().stream()
                .filter(one -> imports.get(one).contains(id)
                        && hasSale(id)
                        && sales.get(id).state() != State.VALID)
                .findFirst();
    }

    @Override
    public Optional<StoreDays> findDayOfSale(String id) {
        return Optional.ofNullable(sales.get(id))
                .map(sale -> new StoreDays(sale.store(), LocalDate.parse(sale.date()), LocalDate.parse(sale.date())));
    }

    @Override
    public void forEachSale(String store, LocalDate from, LocalDate to, Predicate<Recorded> each) {
        sales.values().stream()
                .filter(sale -> sale.store().equals(store))
                .filter(sale -> !LocalDate.parse(sale.date()).isBefore(from)
                        && !LocalDate.parse(sale.date()).isAfter(to))
                .sorted(Comparator.comparing(Recorded::date).reversed())
                .takeWhile(each)
                .forEach(sale -> readCount++);
    }

    /**
     * The ways in which a file can hold a time: its headings and its cells, each separated by commas. In a workbook, a
     * cell is given as XML.
     */
    enum Form {
        TEXT("Created (UTC)", "{date} {time}"),
        SERIAL_IN_TEXT("Created (UTC)", "{serial}"),
        DATE_CELL("Created (UTC)", "<c s='1'><v>{serial}</v></c>"),
        NUMBER_CELL("Created (UTC)", "<c s='0'><v>{serial}</v></c>"),
        TEXT_CELL("Created (UTC)", cell("{date} {time}")),
        ISO_CELL("Created (UTC)", "<c s='1' t='d'><v>{date}T{time}</v></c>"),
        UTC_FIRST("utc_timestamp", "{date}T{time}"),
        BRACKETS("Date", "{date} {time} (UTC)"),
        TIME_COLUMN("Date (UTC),Time (UTC)", "{date},{time}"),
        TIME_CELL("Date,UTC Time", "<c s='1'><v>{day}</v></c>,<c><v>{fraction}</v></c>"),
        ZONE_COLUMN("Date,Time,TimeZone", "{date},{time},UTC"),
        ZONE_CELL("Data,Fuso", "<c s='1'><v>{serial}</v></c>," + cell("GMT"));

        private final String headings;
        private final String cells;

        Form(String headings, String cells) {
            this.headings = headings;
            this.cells = cells;
        }

        private String format(LocalDateTime time) {
            double serial = 25_569 + time.toInstant(ZoneOffset.UTC).toEpochMilli() / 86_400_000.0;
            return cells.replace("{date}", time.toLocalDate().toString())
                    .replace("{time}", time.toLocalTime().toString())
                    .replace("{serial}", String.valueOf(serial))
                    .replace("{day}", String.valueOf((int) serial))
                    .replace("{fraction}", String.valueOf(time.toLocalTime().toNanoOfDay() / 86_400e9));
        }
    }

    /** A sale at a time in UTC; the id is empty if the file has none. */
    record Line(String id, LocalDateTime time, int amount) {}

    static byte[] write(Form form, List<Line> lines) {
        return write(form, lines, "Amount", "id");
    }

    static byte[] write(Form form, List<Line> lines, String amountHeading, String idHeading) {
        String headings = form.headings + "," + amountHeading + "," + idHeading;
        StringBuilder text = new StringBuilder(headings + "\n");
        StringBuilder rows = new StringBuilder("<row>");
        Stream.of(headings.split(",")).forEach(heading -> rows.append(cell(heading)));
        rows.append("</row>");
        for (Line line : lines) {
            String time = form.format(line.time());
            text.append(time + "," + line.amount() + ".00," + line.id() + "\n");
            rows.append("<row>" + time.replace(",", "") + "<c><v>" + line.amount() + "</v></c>" + cell(line.id())
                    + "</row>");
        }
        return form.cells.startsWith("<")
                ? Workbooks.zip(Workbooks.parts(rows.toString(), "", Workbooks.STYLES))
                : text.toString().getBytes(StandardCharsets.UTF_8);
    }

    static String cell(String text) {
        return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
    }

    /** Records the new sales of a file, as {@code --again} does, and returns what the import has found. */
    DuplicateFinder importFile(Form form, List<Line> lines, ZoneId zone, ZoneId device) throws IOException {
        DuplicateFinder finder = importFile(Upload.check(
                write(form, lines),
                new ImportOptions(null, null, null, "centro", null, zone, device, Map.of(), ImportAnswers.NONE)));
        assertThat(finder.changedCount()).isZero();
        assertThat(lines)
                .filteredOn(line -> !line.id().isEmpty() && !sales.containsKey(line.id()))
                .as("the lines whose own ids are still not recorded")
                .hasSize(newIdCount);
        return finder;
    }

    DuplicateFinder importFile(Upload upload) throws IOException {
        DuplicateFinder finder = upload.summary().duplicateFinder();
        finder.compareWithRecordedSales(
                this, upload.file(), "file", upload.summary().totalsByStore(), true);
        int before = sales.size();
        newIdCount = finder.similarLines().newIdCount();
        List<String> own = imports.computeIfAbsent(finder.importId().toString(), id -> new ArrayList<>());
        for (SaleRow row : upload.rows()) {
            finder.selectSaleToRecord(row, includesSimilar).ifPresent(sent -> {
                Recorded sale =
                        new Recorded(sent.id(), sent.date(), sent.store(), "", sent.amount(), State.VALID, Set.of());
                Recorded earlier = sales.putIfAbsent(sent.id(), sale);
                if (earlier == null) {
                    own.add(sent.id());
                } else {
                    assertThat(earlier).isEqualTo(sale);
                }
            });
        }
        assertThat(sales)
                .hasSize(before + finder.totalsToRecord(includesSimilar).count());
        return finder;
    }

    List<String> dates() {
        return sales.values().stream()
                .filter(sale -> sale.state() == State.VALID)
                .map(Recorded::date)
                .toList();
    }
}

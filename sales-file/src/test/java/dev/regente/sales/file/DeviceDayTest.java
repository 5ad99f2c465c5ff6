package dev.regente.sales.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.ImportedSales.Form;
import dev.regente.sales.file.ImportedSales.Line;
import dev.regente.sales.file.RecordedSales.Recorded;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.ImportAnswers;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Times in UTC get the shop's day, and their ids still match the sales that were imported under another day. */
@Tag("slow")
class DeviceDayTest {
    private static final ZoneId SHOP = ZoneId.of("America/Sao_Paulo");

    private final ImportedSales servers = new ImportedSales();

    private static List<Line> tickets(String... times) {
        return Stream.of(times)
                .map(time -> new Line("", LocalDateTime.parse("2025-07-" + time), 25))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "UTC, false, TEXT",
        "UTC, true, TEXT",
        "Asia/Tokyo, false, TEXT",
        "Pacific/Honolulu, false, TEXT",
        "Pacific/Honolulu, true, TEXT",
        "America/Sao_Paulo, false, DATE_CELL",
        "Asia/Tokyo, true, DATE_CELL",
        "Pacific/Honolulu, false, DATE_CELL",
        "America/Sao_Paulo, false, TIME_COLUMN",
        "America/Sao_Paulo, true, ZONE_COLUMN"
    })
    void overlappingFilesOfAnEarlierReleaseDoubleNothingAfterTheUpgradeStep(ZoneId device, boolean hasIds, Form form)
            throws IOException {
        Random random = new Random(1);
        for (int run = 0; run < 12; run++) {
            List<Line> lines = random.ints(12, 0, 72)
                    .sorted()
                    .mapToObj(hour -> new Line(
                            hasIds ? "ch_" + Long.toHexString(random.nextLong()) : "",
                            LocalDateTime.parse("2025-12-30T00:30").plusHours(hour),
                            50 + random.nextInt(2)))
                    .toList();
            List<List<Line>> files = List.of(lines.subList(0, 1 + random.nextInt(8)), lines.subList(0, 10));
            ImportedSales earlier = new ImportedSales();
            for (List<Line> file : files) {
                earlier.importFile(form, file, form == Form.TEXT ? device : ZoneOffset.UTC, device);
            }
            List<String> dates = earlier.dates();
            for (List<Line> file : hasIds ? files : files.subList(0, 1)) {
                earlier.importFile(form, file, SHOP, device);
                assertThat(earlier.dates()).as("%s", file).hasSize(10).isEqualTo(dates);
            }
            if (!hasIds) {
                earlier.voidImports();
                for (List<Line> file : files) {
                    earlier.importFile(form, file, SHOP, device);
                }
            }
            earlier.importFile(form, lines, SHOP, device);
            assertThat(earlier.dates()).as("%s", lines).hasSize(12);
        }
    }

    @ParameterizedTest
    @EnumSource
    void lineThatResemblesASaleOfTheNextDayIsRecorded(Form form) throws IOException {
        List<Line> monday = tickets("13T17:00", "14T00:30", "14T01:10");
        servers.importFile(form, tickets("14T15:00", "14T16:00"), SHOP, ZoneOffset.UTC);

        assertThat(servers.importFile(form, monday, SHOP, ZoneOffset.UTC).similarCount())
                .isZero();
        assertThat(servers.importFile(form, monday, SHOP, ZoneOffset.UTC).sameCount())
                .isEqualTo(3);

        assertThat(servers.dates())
                .containsExactly("2025-07-14", "2025-07-14", "2025-07-13", "2025-07-13", "2025-07-13");
    }

    /** An earlier release has recorded the first export under the days in UTC. */
    @ParameterizedTest
    @CsvSource({
        "13T00:40 13T15:00 14T01:30 14T15:00, 13T00:40 13T15:00 14T01:30 14T15:00 15T01:00 15T15:00",
        "13T15:00 14T01:30, 13T15:00 14T01:30 14T02:00 14T15:00",
        "13T01:00 15T01:00, 13T01:00 15T01:00 17T01:00",
        "14T01:00, 14T01:00 14T15:00",
        "14T01:00 14T15:00, 13T15:00 14T01:00 14T15:00 14T16:00 15T15:00",
        "13T15:00 14T01:00, 13T14:00 13T15:00 14T01:00",
        "13T15:00 14T01:00, 14T01:00 13T15:00"
    })
    void firstOverlappingExportAfterTheUpgradeStepDoublesNothing(String first, String second) throws IOException {
        List<Line> earlier = pricedByTime(first);
        List<Line> later = pricedByTime(second);
        for (Form form : List.of(Form.TIME_COLUMN, Form.DATE_CELL)) {
            ImportedSales shop = new ImportedSales();
            shop.importFile(form, earlier, ZoneOffset.UTC, ZoneOffset.UTC);
            shop.voidImports();
            shop.importFile(form, earlier, SHOP, SHOP);

            for (int attempt = 0; attempt < 2; attempt++) {
                shop.importFile(form, later, SHOP, SHOP);
                assertThat(shop.sales.values())
                        .filteredOn(sale -> sale.state() == RecordedSales.State.VALID)
                        .map(Recorded::amount)
                        .containsExactlyInAnyOrderElementsOf(later.stream()
                                .map(line -> line.amount() + ".00")
                                .toList());
                // The second attempt may follow an interrupted import.
                shop.sales
                        .values()
                        .removeIf(sale -> sale.state() == RecordedSales.State.VALID
                                && sale.date().equals("2025-07-15"));
            }
        }
    }

    private static List<Line> pricedByTime(String times) {
        return tickets(times.split(" ")).stream()
                .map(line -> new Line(
                        "",
                        line.time(),
                        line.time().getDayOfMonth() * 100 + line.time().getHour()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"24, tx-, true", "48, tx-, false", "48, '', false"})
    void dailyExportsThatAreCutInUtcCountTheirLostSalesAndAnOverlapHasNone(int hours, String prefix, boolean loses)
            throws IOException {
        ImportedSales shop = new ImportedSales();
        List<Line> all = IntStream.range(0, 240)
                .mapToObj(hour -> new Line(
                        prefix.isEmpty() ? "" : prefix + hour,
                        LocalDateTime.of(2026, 9, 1, 0, 30).plusHours(hour),
                        10 + hour % 5))
                .toList();
        int reported = 0;

        for (int end = hours; end <= all.size(); end += 24) {
            shop.importFile(Form.TEXT, all.subList(end - hours, end), SHOP, SHOP);
            reported += shop.newIdCount;
        }

        assertThat(reported).isEqualTo(loses ? all.size() - shop.sales.size() : 0);
        assertThat(reported > 0).isEqualTo(loses);
    }

    @Test
    void eveningOfANewDayIsRecordedAlthoughEarlierDaysOverlap() throws IOException {
        servers.importFile(Form.TEXT, tickets("11T17:00", "14T15:00"), SHOP, SHOP);

        servers.importFile(Form.TEXT, tickets("11T17:00", "13T17:00", "14T00:30"), SHOP, SHOP);

        assertThat(servers.dates()).containsExactly("2025-07-11", "2025-07-14", "2025-07-13", "2025-07-13");
    }

    /** The days of an export begin at midnight in the zone {@code cut}. */
    @ParameterizedTest
    @CsvSource({
        "America/Sao_Paulo, America/Sao_Paulo",
        "America/Sao_Paulo, UTC",
        "Europe/Berlin, Europe/Berlin",
        "Europe/Berlin, UTC",
        "Australia/Sydney, Australia/Sydney",
        "Australia/Sydney, UTC"
    })
    void dailyExportsOfTheLastTwoDaysRecordEachSaleOnce(ZoneId zone, ZoneId cut) throws IOException {
        LocalDateTime start = LocalDateTime.ofInstant(
                LocalDateTime.parse("2025-07-13T00:30").atZone(cut).toInstant(), ZoneOffset.UTC);
        for (int prices : List.of(1, 3, 8, 200)) {
            Random random = new Random(prices);
            List<Line> hours = Stream.iterate(start, time -> time.plusHours(1))
                    .limit(5 * 24)
                    .map(time -> new Line("", time, 5 + random.nextInt(prices)))
                    .toList();
            ImportedSales shop = new ImportedSales();
            for (int end = 48; end <= hours.size(); end += 24) {
                shop.importFile(Form.TEXT, hours.subList(end - 48, end), zone, zone);
                assertThat(shop.dates()).as("%d prices", prices).hasSize(end);
            }
        }
    }

    @Test
    void morningSaleThatResemblesOneOfTheDayBeforeIsRecordedEastOfUtc() throws IOException {
        ZoneId sydney = ZoneId.of("Australia/Sydney");
        Line dear = new Line("", LocalDateTime.parse("2025-07-13T04:00"), 99);
        Line late = new Line("", LocalDateTime.parse("2025-07-13T21:00"), 99);
        List<Line> first = Stream.concat(Stream.of(dear), tickets("13T05:00", "13T22:00", "14T04:00").stream())
                .toList();
        List<Line> second = Stream.concat(Stream.of(late), tickets("13T22:00", "14T04:00", "14T22:00").stream())
                .toList();

        servers.importFile(Form.TEXT, first, sydney, sydney);
        servers.importFile(Form.TEXT, second, sydney, sydney);

        assertThat(servers.dates()).hasSize(6);
    }

    @Test
    void morningsThatAnEarlierReleaseMisdatedAreNotDoubledAfterTheUpgradeStep() throws IOException {
        ZoneId sydney = ZoneId.of("Australia/Sydney");
        List<Line> days = pricedByTime("12T22:00 13T04:00 13T22:00 14T04:00 14T22:00 15T04:00");
        servers.importFile(Form.TIME_COLUMN, days.subList(0, 4), ZoneOffset.UTC, ZoneOffset.UTC);
        servers.voidImports();
        servers.importFile(Form.TIME_COLUMN, days.subList(0, 4), sydney, sydney);

        servers.importFile(Form.TIME_COLUMN, days, sydney, sydney);

        assertThat(servers.dates()).hasSize(6);
    }

    @Test
    void interruptedImportRecordsAllOfTheRest() throws IOException {
        List<Line> monday = tickets("12T17:00", "13T18:00", "14T00:30");
        servers.importFile(Form.TEXT, tickets("14T15:00"), SHOP, SHOP);
        servers.importFile(Form.TEXT, monday, SHOP, SHOP);
        servers.sales.values().removeIf(sale -> sale.date().equals("2025-07-13"));

        servers.importFile(Form.TEXT, monday, SHOP, SHOP);

        assertThat(servers.sales).hasSize(4);
    }

    @Test
    void timeOfADateCellIsKeptForRejectedLinesButIsNoPartOfTheId() throws IOException {
        SaleRow timed = Upload.check(ImportedSales.write(Form.DATE_CELL, tickets("14T00:30")), List.of())
                .rows()
                .get(0);
        SaleRow plain = Upload.check(ImportedSales.write(Form.DATE_CELL, tickets("14T00:00")), List.of())
                .rows()
                .get(0);

        assertThat(timed.id()).isEqualTo(plain.id());
        assertThat(timed.text()).startsWith("2025-07-14 00:30;");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 7@14T02:59 7@14T03:01, 13",
        "'', 7@13T23:59 7@14T00:01, 13",
        "'', 7@13T22:00 7@14T02:00 7@14T04:00 8@14T04:00, 13 14",
        "once-per=Order, 7@14T02:30 8@14T02:40 7@14T03:10 8@14T03:20, 13 13",
        "once-per=Order, 7@14T00:01 7@14T05:59, 13",
        "once-per=Order, 7@13T23:59 7@14T03:00, 13 14",
        "once-per=Order, 7@14T02:59 7@14T06:00, 13 14",
        "once-per=Order, 7@14T01:00 7@14T22:00, 13 14",
        "once-per=Order, 7@14T02:00 7@15T02:00, 13 14"
    })
    void orderAcrossMidnightIsOneSaleButItsNumberMayReturnNextDay(String answer, String items, String days)
            throws IOException {
        List<Line> lines = Stream.of(items.split(" "))
                .map(item -> item.split("@", -1))
                .map(item -> new Line(item[0], LocalDateTime.parse("2025-07-" + item[1]), 25))
                .toList();
        ImportAnswers answers = ImportAnswers.NONE.withAdded(answer.isEmpty() ? List.of() : List.of(answer));
        ImportOptions options = new ImportOptions(null, null, null, "centro", null, SHOP, SHOP, Map.of(), answers);
        for (Form form : Form.values()) {
            assertThat(Upload.check(ImportedSales.write(form, lines, "Order total", "Order"), options)
                            .rows())
                    .as("%s", form)
                    .map(row -> row.date().substring(8))
                    .containsExactly(days.split(" "));
        }
        String text = new String(ImportedSales.write(Form.TEXT, lines, "Order total", "Order"), UTF_8);
        byte[] unevenTotals = text.replaceFirst("25\\.00", "25").getBytes(UTF_8);
        assertThat(Upload.check(unevenTotals, options).rows()).hasSameSizeAs(days.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"14T02:50, false", "14T03:30, true"})
    void orderThatJoinsTwoDaysHasANote(String secondTime, boolean hasNote) throws IOException {
        List<Line> lines = tickets("14T02:30", secondTime).stream()
                .map(line -> new Line("7", line.time(), 25))
                .toList();
        ImportOptions options =
                new ImportOptions(null, null, null, "centro", null, SHOP, SHOP, Map.of(), ImportAnswers.NONE);

        Upload upload = Upload.check(ImportedSales.write(Form.TEXT, lines, "Order total", "Order"), options);

        assertThat(upload.summary().notes().contains(new FileSummary.Note("order-midnight", List.of(3))))
                .isEqualTo(hasNote);
    }

    @ParameterizedTest
    @CsvSource({"America/Sao_Paulo, 2025-07-13", "UTC, 2025-07-14"})
    void voidedImportOfAnEarlierReleaseIsRecordedAgainInFullAndOnce(ZoneId secondZone, String lateDay)
            throws IOException {
        List<Line> monday = tickets("13T17:00", "14T00:30");
        servers.importFile(Form.DATE_CELL, monday, ZoneOffset.UTC, ZoneOffset.UTC);
        servers.voidImports();
        if (secondZone.equals(SHOP)) {
            servers.importFile(Form.TEXT, tickets("14T15:00"), SHOP, SHOP);
        }
        int before = servers.dates().size();

        servers.importFile(Form.DATE_CELL, monday, secondZone, secondZone);
        servers.importFile(Form.DATE_CELL, monday, SHOP, SHOP);

        assertThat(servers.dates().stream().skip(before)).containsExactly("2025-07-13", lateDay);
    }

    @Test
    void eveningsAreRecordedOnceIfTheLaterDayIsImportedFirst() throws IOException {
        servers.importFile(Form.TEXT, tickets("03T01:00", "03T02:00"), SHOP, SHOP);

        servers.importFile(Form.TEXT, tickets("02T01:00", "02T02:00", "03T01:00"), SHOP, SHOP);

        assertThat(servers.dates()).containsExactlyInAnyOrder("2025-07-01", "2025-07-01", "2025-07-02", "2025-07-02");
    }
}

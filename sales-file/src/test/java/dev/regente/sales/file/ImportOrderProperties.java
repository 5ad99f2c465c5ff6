package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.ImportedSales.Form;
import dev.regente.sales.file.ImportedSales.Line;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/** A shop with few prices loses no sale to a similar one of another day, in whatever order it imports its exports. */
@Tag("slow")
class ImportOrderProperties {
    private static final List<ZoneId> ZONES = Stream.of(
                    "America/Sao_Paulo", "America/Los_Angeles", "Pacific/Honolulu", "Europe/Berlin", "Australia/Sydney")
            .map(ZoneId::of)
            .toList();

    private static final int DAYS = 7;
    private static final int SALES_PER_DAY = 6;

    private record Week(ZoneId zone, Form form, List<Line> sales) {
        /** Summer time ends during this week in Los Angeles. */
        static Week draw(Random random) {
            ZoneId zone = ZONES.get(random.nextInt(ZONES.size()));
            int prices = 1 + random.nextInt(4);
            List<Line> sales = new ArrayList<>();
            for (int day = 0; day < DAYS; day++) {
                for (int hour : random.ints(0, 24)
                        .distinct()
                        .limit(SALES_PER_DAY)
                        .sorted()
                        .toArray()) {
                    LocalDateTime local =
                            LocalDate.of(2025, 10, 30).plusDays(day).atTime(hour, 15);
                    LocalDateTime utc =
                            LocalDateTime.ofInstant(local.atZone(zone).toInstant(), ZoneOffset.UTC);
                    sales.add(new Line("", utc, 20 + random.nextInt(prices)));
                }
            }
            return new Week(zone, random.nextBoolean() ? Form.TEXT : Form.ZONE_COLUMN, sales);
        }

        void importInto(ImportedSales shop, List<Line> export) throws IOException {
            shop.importFile(form, export, zone, zone);
        }

        List<String> describe(List<Line> lines) {
            return lines.stream()
                    .map(line -> LocalDate.ofInstant(line.time().toInstant(ZoneOffset.UTC), zone) + " " + line.amount()
                            + ".00")
                    .toList();
        }
    }

    @Property(tries = 40, seed = "1")
    void noLineIsLeftOutForAnotherDay(@ForAll Random random) throws IOException {
        Week week = Week.draw(random);
        ImportedSales shop = new ImportedSales();
        for (List<Line> export : drawExports(week, random)) {
            List<String> expected = subtract(week.describe(export), describe(shop));
            Statistics.label("the export overlaps, and has new sales")
                    .collect(!expected.isEmpty() && expected.size() < export.size());
            expected.addAll(describe(shop));

            week.importInto(shop, export);

            assertThat(describe(shop)).containsExactlyInAnyOrderElementsOf(expected);
        }
        assertThat(describe(shop)).containsExactlyInAnyOrderElementsOf(week.describe(week.sales()));
        Statistics.label("the export overlaps, and has new sales")
                .coverage(exports -> exports.check(true).count(count -> count >= 10));
    }

    @Property(tries = 30, seed = "1")
    void dailyAndOverlappingExportsInTheirOrderRecordEachSaleOnce(@ForAll Random random) throws IOException {
        Week week = Week.draw(random);
        int length = SALES_PER_DAY * (1 + random.nextInt(3));
        ImportedSales shop = new ImportedSales();
        for (int end = SALES_PER_DAY; end <= week.sales().size(); end += SALES_PER_DAY) {
            week.importInto(shop, week.sales().subList(Math.max(0, end - length), end));

            assertThat(shop.sales).hasSize(end);
        }
    }

    /** Returns, in any order, each day twice, its beginning, and a part that may reach into the next day. */
    private static List<List<Line>> drawExports(Week week, Random random) {
        List<Line> sales = week.sales();
        List<List<Line>> exports = new ArrayList<>();
        for (int start = 0; start < sales.size(); start += SALES_PER_DAY) {
            int cut = start + 1 + random.nextInt(SALES_PER_DAY - 1);
            exports.addAll(Collections.nCopies(2, sales.subList(start, start + SALES_PER_DAY)));
            exports.add(sales.subList(start, cut));
            exports.add(sales.subList(cut, Math.min(sales.size(), cut + 1 + random.nextInt(SALES_PER_DAY))));
        }
        Collections.shuffle(exports, random);
        return exports;
    }

    private static List<String> subtract(List<String> sales, List<String> others) {
        List<String> rest = new ArrayList<>(sales);
        others.forEach(rest::remove);
        return rest;
    }

    private static List<String> describe(ImportedSales shop) {
        return shop.sales.values().stream()
                .map(sale -> sale.date() + " " + sale.amount())
                .toList();
    }
}

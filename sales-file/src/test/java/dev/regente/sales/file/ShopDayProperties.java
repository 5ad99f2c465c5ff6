package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.ImportedSales.Form;
import dev.regente.sales.file.ImportedSales.Line;
import java.io.IOException;
import java.time.Duration;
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

/** The day of a sale depends on the shop's zone alone: not on the file's form, the device or the order of imports. */
@Tag("slow")
class ShopDayProperties {
    private static final List<ZoneId> ZONES = Stream.of(
                    "America/Sao_Paulo", "UTC", "Asia/Tokyo", "Pacific/Honolulu", "America/New_York", "Asia/Kolkata")
            .map(ZoneId::of)
            .toList();

    private static final long[] EDGE_MILLIS = {0, 500, 37_000, 10_799_000, 10_800_000, 54_000_000, 86_399_700};

    @Property(tries = 60, seed = "1")
    void everyFormGivesTheSameDaysAndAmounts(@ForAll Random random) throws IOException {
        ZoneId shop = ZONES.get(random.nextInt(ZONES.size()));
        boolean hasIds = random.nextInt(3) == 0;
        List<Line> lines = new ArrayList<>();
        for (int count = 1 + random.nextInt(10); count > 0; count--) {
            long millis = random.nextBoolean()
                    ? EDGE_MILLIS[random.nextInt(EDGE_MILLIS.length)]
                    : 1000L * random.nextInt(86_400);
            LocalDateTime time = LocalDate.of(2025, 10, 31)
                    .plusDays(random.nextInt(4))
                    .atStartOfDay()
                    .plus(Duration.ofMillis(millis));
            lines.add(
                    new Line(hasIds ? "ch_" + Long.toHexString(random.nextLong()) : "", time, 50 + random.nextInt(2)));
        }
        List<String> expected = lines.stream()
                .map(line -> dayOf(line, shop) + " " + line.amount() + ".00")
                .toList();
        List<Form> forms = new ArrayList<>(List.of(Form.values()));
        Collections.shuffle(forms, random);

        ImportedSales servers = new ImportedSales();
        LocalDate firstDay = dayOf(lines.get(0), shop);
        servers.importFile(
                forms.get(1),
                lines.stream()
                        .filter(line -> dayOf(line, shop).equals(firstDay))
                        .toList(),
                shop,
                shop);
        for (Form form : forms) {
            servers.importFile(form, lines, shop, ZONES.get(random.nextInt(ZONES.size())));
            assertThat(servers.sales.values())
                    .as("%s in %s: %s", form, shop, lines)
                    .map(sale -> sale.date() + " " + sale.amount())
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
        Statistics.label("a sale leaves its UTC day")
                .collect(lines.stream()
                        .anyMatch(line -> !dayOf(line, shop).equals(line.time().toLocalDate())))
                .coverage(checker -> checker.check(true).count(count -> count >= 25));
    }

    /** Exactly midnight stands for a date without a time. */
    private static LocalDate dayOf(Line line, ZoneId shop) {
        boolean hasTime = line.time().toLocalTime().toNanoOfDay() > 0;
        return LocalDate.ofInstant(line.time().toInstant(ZoneOffset.UTC), hasTime ? shop : ZoneOffset.UTC);
    }
}

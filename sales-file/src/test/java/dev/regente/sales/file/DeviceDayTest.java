package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.ImportAnswers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times in UTC get the shop's day, and still match the sales that were imported under the day of a device. */
@Tag("slow")
class DeviceDayTest {
    private static final ZoneId SHOP = ZoneId.of("America/Sao_Paulo");

    private static final class Servers implements RecordedSales<RuntimeException> {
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

        /** Records the new sales of a file, and returns the number of its lines with two dates. */
        long importFile(String header, List<String> lines, ZoneId zone, ZoneId device) throws IOException {
            Upload upload = Upload.check(
                    (header + "\n" + String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8),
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
            return rows.stream().filter(row -> row.deviceDate() != null).count();
        }
    }

    @ParameterizedTest
    @CsvSource({"UTC, false", "UTC, true", "Asia/Tokyo, false", "Pacific/Honolulu, false", "Pacific/Honolulu, true"})
    void overlappingFilesDoubleNothing(ZoneId device, boolean hasIds) throws IOException {
        String header = (hasIds ? "id," : "") + "Created (UTC),Amount";
        Random random = new Random(1);
        long shifted = 0;
        for (int run = 0; run < 12; run++) {
            List<String> lines = random.ints(12, 0, 72)
                    .sorted()
                    .mapToObj(hour -> (hasIds ? "ch_" + Long.toHexString(random.nextLong()) + "," : "")
                            + Instant.parse("2025-12-30T00:30:00Z").plusSeconds(3600L * hour) + ",5.0"
                            + random.nextInt(2))
                    .toList();
            List<String> first = lines.subList(0, 1 + random.nextInt(8));
            Servers servers = new Servers();
            servers.importFile(header, first, device, device);
            for (List<String> file : List.of(first, lines.subList(0, 10), lines, lines)) {
                shifted += servers.importFile(header, file, SHOP, device);
                assertThat(servers.sales).as("%s", file).hasSameSizeAs(file);
            }
        }
        assertThat(shifted).isGreaterThan(30);
    }

    @Test
    void equalSaleOfTheNextDayMatchesOnlyALineWithTwoDates() throws IOException {
        Servers servers = new Servers();
        for (String time : List.of("2026-01-01 15:00", "2025-12-31 15:00", "2025-12-31 01:30")) {
            servers.importFile("Created (UTC),Amount", List.of(time + ",5.00"), SHOP, ZoneOffset.UTC);
        }
        assertThat(servers.sales.values())
                .extracting(RecordedSales.Recorded::date)
                .containsExactly("2026-01-01", "2025-12-31");
    }
}

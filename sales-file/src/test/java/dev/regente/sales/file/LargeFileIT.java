package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.table.ImportAnswers;
import java.io.BufferedWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A file fits into the heap that the manual states, in the worst case: no two sales are alike, each has another day in
 * UTC, and the servers have them all. Only the long run has the full size.
 */
class LargeFileIT {
    private static final boolean IS_LONG = Boolean.getBoolean("regente.long");
    private static final int LINES = IS_LONG ? 5_000_000 : 50_000;
    private static final String HEAP = IS_LONG ? "-Xmx256m" : "-Xmx14m";
    private static final LocalDate FIRST_DAY = LocalDate.of(2024, 1, 1);
    private static final int DAYS = 360;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fileInUtcIsComparedWithAsManyRecordedSales(boolean hasIds) throws Exception {
        Path file = directory.resolve("year.csv");
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("date,amount" + (hasIds ? ",id\n" : "\n"));
            for (int i = 0; i < LINES; i++) {
                out.write(dayOf(i).plusDays(1) + "T00:30:00Z," + amountOf(i) + (hasIds ? "," + idOf(i) : "") + "\n");
            }
        }
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        HEAP,
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Servers.class.getName(),
                        file.toString(),
                        String.valueOf(LINES))
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains(hasIds ? LINES + " same, 0 similar" : "0 same, " + LINES + " similar");
    }

    private static LocalDate dayOf(int line) {
        return FIRST_DAY.plusDays(line % DAYS);
    }

    private static String amountOf(int line) {
        return BigDecimal.valueOf(100 + line, 2).toPlainString();
    }

    private static String idOf(int line) {
        return "sale-" + line + "x";
    }

    /** Servers that have each sale of the file. They keep nothing in memory. */
    record Servers(int count) implements RecordedSales<RuntimeException> {
        public static void main(String[] arguments) throws IOException {
            ZoneId shop = ZoneId.of("America/Sao_Paulo");
            ImportOptions options =
                    new ImportOptions(null, null, null, "centro", null, shop, shop, Map.of(), ImportAnswers.NONE);
            SalesFile file = SalesFile.open(Path.of(arguments[0]), options, Upload.STORES);
            FileSummary summary = file.checkAndDetectFormat(() -> new FileSummary(FIRST_DAY, false, lines -> {}));
            DuplicateFinder finder = summary.duplicateFinder();
            finder.compareWithRecordedSales(
                    new Servers(Integer.parseInt(arguments[1])), file, "", summary.totalsByStore(), true);
            System.out.println(finder.sameCount() + " same, " + finder.similarCount() + " similar");
        }

        @Override
        public boolean hasSale(String id) {
            return false;
        }

        @Override
        public Optional<Import> findImport(String id) {
            return Optional.empty();
        }

        @Override
        public Optional<String> findImportOfVoidedSale(String id) {
            return Optional.empty();
        }

        @Override
        public Optional<StoreDays> findDayOfSale(String id) {
            return Optional.empty();
        }

        @Override
        public void forEachSale(String store, LocalDate from, LocalDate to, Predicate<Recorded> each) {
            for (int i = 0; i < count; i++) {
                assertThat(each.test(new Recorded(
                                idOf(i), dayOf(i).toString(), store, "", amountOf(i), State.VALID, Set.of())))
                        .isTrue();
            }
        }
    }
}

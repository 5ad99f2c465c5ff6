package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.id.SuccessorId;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.ImportAnswers;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers do not change generated ids, or a file that was imported before would be recorded twice. */
class ReleasedIdsTest {
    private static final byte[] NET_AND_GROSS =
            "Data;Cobrado XP;Valor\n2026-03-05;100,00;96,50\n2026-03-06;200,00;193,00\n"
                    .getBytes(StandardCharsets.UTF_8);

    private static final List<String> GROSS = List.of("column=amount=Cobrado XP");

    /** Release 0.3.0 wrote the id of the import, and line and id of each sale. */
    static List<Export> released() {
        return Export.all("/released/0.3/ids.txt");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("released")
    void idsAreThoseOfReleaseWhateverTheAnswers(Export export) throws Exception {
        List<String> released = List.of(export.expected().split(" ", -1));
        List<String> answers = new ArrayList<>(upload(export, List.of()).offeredAnswers());
        // A file with two currencies needs an answer that leaves one out.
        if (export.text().contains("ARS")) {
            assertThat(answers).isNotEmpty();
        } else {
            answers.add("each-line");
            assertThat(ids(export, List.of(ImportAnswers.GUESS))).isEqualTo(released);
        }
        for (String answer : answers) {
            assertThat(ids(export, List.of(answer, ImportAnswers.GUESS)))
                    .as(answer)
                    .filteredOn(id ->
                            released.stream().anyMatch(old -> old.startsWith(id.substring(0, id.indexOf(':') + 1))))
                    .hasSizeGreaterThan(0)
                    .isSubsetOf(released);
        }
    }

    /** Checks a file for a shop that has its currency. */
    private static Upload upload(Export export, List<String> answers) throws Exception {
        String currency = Stream.of("USD", "EUR")
                .filter(export.text()::contains)
                .findFirst()
                .orElse("BRL");
        return Upload.check(
                export.bytes(),
                Upload.HINTS.withAnswers(Upload.TODAY.withAdded(answers)).withCurrency(Currency.getInstance(currency)));
    }

    private static List<String> ids(Export export, List<String> answers) throws Exception {
        Upload upload = upload(export, answers);
        List<String> ids = new ArrayList<>(List.of("import:" + upload.file().importId()));
        upload.rows().forEach(row -> ids.add(row.line() + ":" + row.id()));
        return ids;
    }

    /** Earlier releases read camel case as one word, and needed an answer where the numbers now decide. */
    @ParameterizedTest
    @ValueSource(strings = {"SaleId;StoreName;SaleDate;Qty;Price;Total", "Ref;Loja;Data;Qtd;UnitValue;LineTotal"})
    void idsAreTheSameIfCamelCaseOrTheNumbersChooseTheColumns(String header) throws Exception {
        String lines = "\nA1;sul;2026-03-05;2;5,00;10,00\nA2;sul;2026-03-06;3;4,00;12,00";

        assertThat(ids(new Export("", "", header + lines), List.of()))
                .isEqualTo(
                        ids(new Export("", "", header.toLowerCase(Locale.ROOT) + lines), List.of("column=amount=#6")));
    }

    /** The servers after one import. */
    private record Imported(UUID id, List<SaleRow> rows, boolean voided) implements RecordedSales<RuntimeException> {
        @Override
        public boolean hasSale(String sale) {
            return rows.stream().anyMatch(row -> row.id().equals(sale));
        }

        @Override
        public Optional<Import> findImport(String asked) {
            return asked.equals(id.toString())
                    ? Optional.of(new Import("a.csv", voided, true, List.of()))
                    : Optional.empty();
        }

        @Override
        public Optional<String> findImportOfVoidedSale(String sale) {
            return Optional.of(id.toString()).filter(found -> voided && hasSale(sale));
        }

        @Override
        public Optional<StoreDays> findDayOfSale(String id) {
            return Optional.empty();
        }

        @Override
        public void forEachSale(String store, LocalDate from, LocalDate to, Predicate<Recorded> each) {
            rows.forEach(row -> assertThat(each.test(new Recorded(
                            row.id(),
                            row.date(),
                            row.store(),
                            "1",
                            row.amount(),
                            voided ? State.VOIDED : State.VALID,
                            Set.of())))
                    .isTrue());
        }
    }

    private static List<SaleRow> toRecord(Upload earlier, boolean voided, Upload again) throws Exception {
        DuplicateFinder duplicates = again.summary().duplicateFinder();
        Imported servers = new Imported(earlier.file().importId(), earlier.rows(), voided);
        duplicates.compareWithRecordedSales(
                servers, again.file(), "a.csv", again.summary().totalsByStore(), false);
        return again.rows().stream()
                .flatMap(row -> duplicates.selectSaleToRecord(row, true).stream())
                .toList();
    }

    @Test
    void fileRecordedWithWrongAmountsIsNotRecordedAgainButReported() throws Exception {
        Upload again = Upload.check(NET_AND_GROSS, GROSS);

        assertThat(toRecord(Upload.check(NET_AND_GROSS, List.of(ImportAnswers.GUESS)), false, again))
                .isEmpty();
        assertThat(again.summary().duplicateFinder().changedCount()).isEqualTo(2);
    }

    @Test
    void orderRecordedOnEachLineIsReported() throws Exception {
        byte[] file = "Pedido;Data;Valor\n7;2026-03-05;80,00\n7;2026-03-05;80,00\n".getBytes(StandardCharsets.UTF_8);
        Upload again = Upload.check(file, List.of("once-per=Pedido"));

        assertThat(toRecord(Upload.check(file, List.of(ImportAnswers.GUESS)), false, again))
                .isEmpty();
        assertThat(again.summary().duplicateFinder().changedCount()).isEqualTo(1);
    }

    @Test
    void voidedImportIsRecordedAgainWithRightAmountsAndNewIds() throws Exception {
        Upload wrong = Upload.check(NET_AND_GROSS, List.of(ImportAnswers.GUESS));
        Upload again = Upload.check(NET_AND_GROSS, GROSS);

        List<SaleRow> rows = toRecord(wrong, true, again);

        assertThat(rows).extracting(SaleRow::amount).containsExactly("100.00", "200.00");
        assertThat(rows).noneMatch(row -> SalesFile.isGeneratedId(row.id()));
        assertThat(again.summary().duplicateFinder().importId())
                .isNotEqualTo(wrong.file().importId());
    }

    /** Release 0.15 stores these ids, and finds a file that was recorded again by them. */
    @Test
    void successorsKeepTheirForm() {
        assertThat(SuccessorId.ofLine("701", 2)).isEqualTo("again-2-e16d548fdf4684f6");
        assertThat(SuccessorId.ofImport("a")).hasToString("1e8b4b90-866f-3fea-ac25-21068618de06");
    }

    /** The page of release 0.3 renamed columns, and so did users in their files. That gave other ids. */
    @Test
    void fileRecordedWithRenamedColumnsIsRecognized() throws Exception {
        Map<String, String> names = Map.of("Cobrado XP", "amount", "Valor", "");
        Upload renamed = Upload.check(
                NET_AND_GROSS,
                new ImportOptions(
                        null,
                        null,
                        null,
                        "centro",
                        null,
                        Upload.HINTS.zone(),
                        Upload.HINTS.zone(),
                        names,
                        ImportAnswers.NONE));

        assertThat(toRecord(renamed, false, Upload.check(NET_AND_GROSS, GROSS))).isEmpty();
    }
}

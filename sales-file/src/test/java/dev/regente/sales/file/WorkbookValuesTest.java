package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.FileReadLimits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workbook's cells are read by what they hold. The import ids are those that release 0.14.0 gave these files. */
class WorkbookValuesTest {
    /**
     * Builds a workbook with one day's rows, which slashes separate. A cell is a text, a number after {@code #}, a number
     * shown with two decimals after {@code ~}, or a formula and its stored result, as in {@code =1+1:2}.
     */
    static byte[] workbook(String table, boolean isUncalculated) {
        String rows = Stream.of(("Date;" + table.replace("/", "/2026-03-02;")).split("/"))
                .map(row ->
                        Stream.of(row.split(";")).map(WorkbookValuesTest::cell).collect(Collectors.joining()))
                .collect(Collectors.joining("</row><row>", "<row>", "</row>"));
        Map<String, String> parts = Workbooks.parts(rows, "", Workbooks.STYLES);
        if (isUncalculated) {
            parts.compute(
                    "xl/workbook.xml",
                    (name, xml) -> xml.replace("</sheets>", "</sheets><calcPr fullCalcOnLoad='1'/>"));
        }
        return Workbooks.zip(parts);
    }

    private static String cell(String text) {
        return switch (text.charAt(0)) {
            case '#' -> "<c><v>" + text.substring(1) + "</v></c>";
            case '~' -> "<c s='2'><v>" + text.substring(1) + "</v></c>";
            case '=' ->
                text.replaceFirst("=(.*):(.*)", "<c><f>$1</f><v>$2</v></c>").replace("<v></v>", "");
            default -> ImportedSales.cell(text);
        };
    }

    @Test
    void workbookOfNumberCellsIsCheckedInOnePass() throws IOException {
        FileContent content =
                FileContent.of(workbook("Product;Amount/a;#10.5/b;#12.25", false), FileReadLimits.forLocalFile());
        SalesFile file = SalesFile.open(
                content,
                new ImportOptions(null, null, null, "martins-1", null),
                StoreAndSellerCatalog.of(List.of(new CatalogEntry("martins-1", "Martins")), List.of()));
        AtomicInteger passes = new AtomicInteger();

        file.<SaleVisitor<RuntimeException>>checkAndDetectFormat(() -> {
            passes.incrementAndGet();
            return row -> {};
        });

        assertThat(passes).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Product;Amount/a;10,50/b;#12.345                           | false | line 3 unclear-amount | 45a92c4b-3eac-3298-80be-d07532ee4b27
            Product;Amount/a;10,50/b;~12.345                           | false | 2 sales, 22.85        | f63c0759-34b0-3691-9252-5a61cbfe6907
            Product;Amount/a;10,50/b;12.345                            | false | 2 sales, 12355.50     | 45a92c4b-3eac-3298-80be-d07532ee4b27
            Product;Amount;Amount refunded/a;2.000,00;#1.234           | false | line 2 partly-refunded | 1f6dce27-d97a-318b-b2e9-3fe65604e8c3
            Quantity;Unit price/#2;10,50/#1.255;20,00                  | false | 2 sales, 46.10        | 08143bd1-6902-31c6-984b-d19a44616b38
            Quantity;Unit price/#2;10,50/#10;#5.899                    | false | 2 sales, 79.99        | 56373c63-0f05-30dd-8271-ec17d3fa4a7d
            Quantity;Unit price/~0.345;~39.9/~1000;~0.014              | false | 2 sales, 27.77        | 543f5458-d550-3108-964e-d147a6158351
            Quantity;Unit price/#3;~3.3333333333333335/#-2;~0.125      | false | 2 sales, 9.75         | 38e66da3-b81f-3823-a737-3613afce9f8a
            Product;Amount/a;#10/b;=2*15:0                             | true  | line 3 no-result      | 55ab21eb-34df-3252-a748-b0324f5b504b
            Product;Amount/a;#10/b;=2*15:                              | false | line 3 no-result      | 2eb832d6-bcd0-33f4-b58b-bf9790fe48d9
            Product;Amount/a;#10/b;=1-1:0                              | false | 1 sales, 10.00        | 55ab21eb-34df-3252-a748-b0324f5b504b
            Product;Amount/a;#10/b;=2*15:30                            | true  | 2 sales, 40.00        | 134b0997-37b3-312b-a7ed-53ce3823533f
            Product;Amount;Amount refunded/a;#30;=C2*0.5:0             | true  | line 2 no-result      | 802d9c5c-cc98-3d41-b9b1-ad83ae7486d8
            Product;Amount;Voided/a;#30;=1=1:0                         | true  | line 2 no-result      | 802d9c5c-cc98-3d41-b9b1-ad83ae7486d8
            Quantity;Unit price/#1;#5/=1+1:0;#5                        | true  | line 3 no-result      | e45fff0c-d948-3139-a351-4eea25f6f97e
            Product;Amount;Margin/a;#30;=C2*0.1:0                      | true  | 1 sales, 30.00        | 802d9c5c-cc98-3d41-b9b1-ad83ae7486d8
            """)
    void cellsAreReadByWhatTheyHoldAndTheFileKeepsItsIds(
            String table, boolean isUncalculated, String expected, String importId) throws IOException {
        Upload upload = Upload.check(
                workbook(table, isUncalculated),
                table.contains("Unit price") ? List.of("column=unit-price=Unit price") : List.of());

        assertThat(upload.result()).isEqualTo(expected);
        assertThat(upload.file().importId()).hasToString(importId);
    }

    @Test
    void textsLoseTheirEscapesAndCodesKeepTheirDigits() throws IOException {
        byte[] file = workbook("Product;Amount/corn_x000D_\ncake;#10/#12.345;#10/a_x005F_x000D_;#10", false);

        assertThat(Upload.check(file, List.of()).rows())
                .map(SaleRow::product)
                .containsExactly("corn cake", "12.345", "a_x000D_");
    }

    /** The step of {@code docs/upgrading.md}. Release 0.14 has multiplied the rounded factors, as the first import does here. */
    @Test
    void misreadImportIsReportedAndCorrectedByAVoid() throws IOException {
        List<String> answers = List.of("column=unit-price=Unit price");
        byte[] file = workbook("Quantity;Unit price/~0.345;~39.9/~1000;~0.014", false);
        ImportedSales servers = new ImportedSales();
        servers.importFile(Upload.check(workbook("Quantity;Unit price/#0.35;#39.9/#1000;#0.01", false), answers));

        assertThat(servers.importFile(Upload.check(file, answers)).changedCount())
                .isEqualTo(2);
        assertThat(servers.sales).hasSize(2);

        servers.voidImports();
        servers.importFile(Upload.check(file, answers));

        assertThat(servers.sales.values())
                .filteredOn(sale -> sale.state() == RecordedSales.State.VALID)
                .map(RecordedSales.Recorded::amount)
                .containsExactly("13.77", "14.00");
    }

    /** Release 0.14 has read the number as the text of the first import, and that line alone has the first day. */
    @Test
    void misreadLineOfTheFirstDayIsListedAndNotTakenForASaleWithAnotherDate() throws IOException {
        String rows = "<row>" + cell("Date") + cell("Amount") + "</row><row>" + cell("2026-03-01") + "%s</row><row>"
                + cell("2026-03-02") + cell("7,50") + "</row>";
        byte[] asMisread = Workbooks.zip(Workbooks.parts(rows.formatted(cell("12.345")), "", Workbooks.STYLES));
        byte[] file = Workbooks.zip(Workbooks.parts(rows.formatted(cell("#12.345")), "", Workbooks.STYLES));
        ImportedSales servers = new ImportedSales();
        servers.importFile(Upload.check(asMisread, List.of()));
        Upload upload = Upload.check(file, List.of());

        assertThat(servers.importFile(upload).changedCount()).isEqualTo(1);
        assertThat(upload.result()).isEqualTo("line 2 unclear-amount");
        assertThat(servers.sales).hasSize(2);
    }
}

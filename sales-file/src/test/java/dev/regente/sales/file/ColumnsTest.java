package dev.regente.sales.file;

import static dev.regente.sales.file.ImportedSales.cell;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.RecordedSales.Recorded;
import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.FileReadLimits;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which columns an import uses: those found by their words, those that put a time into UTC, and a workbook's cells. */
class ColumnsTest {
    private static final ZoneId SHOP = ZoneId.of("America/Sao_Paulo");
    private static final StoreAndSellerCatalog CATALOG = StoreAndSellerCatalog.of(
            List.of(new CatalogEntry("centro", "Centro"), new CatalogEntry("sul", "Sul")),
            List.of(new CatalogEntry("1", "Ana"), new CatalogEntry("2", "Bia")));

    /** Checks a file as a manager. A slash between spaces separates its lines. */
    private static Upload check(String text, String store, String seller, String... answers) throws IOException {
        ImportOptions options = new ImportOptions(
                null, null, null, store, seller, SHOP, SHOP, Map.of(), Upload.TODAY.withAdded(List.of(answers)));
        byte[] bytes = (text.replace(" / ", "\n") + "\n").getBytes(UTF_8);
        SalesFile file = SalesFile.open(FileContent.of(bytes, FileReadLimits.forLocalFile()), options, CATALOG);
        return new Upload(file, file.checkAndDetectFormat(() -> new FileSummary(LocalDate.MAX, true, lines -> {})));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id_loja;nome_vendedor;nome_produto;metodo_pagamento          |        |   | sul 2 Café Pix []
            loja_nome;vendedor_nome;produto_nome;pagamento_modo          |        |   | sul 2 Café Pix []
            NomeFilial;NomeDaVendedora;descricao_produto;Type of payment |        |   | sul 2 Café Pix []
            loja;vendedor;nome_dos_produtos;name_of_the_payment_method   |        |   | sul 2 Café Pix []
            id_loja;nome_vendedor;nome_produto;metodo_pagamento          | centro | 1 | centro 1 Café Pix [id_loja, nome_vendedor]
            id_loja;nome_vendedor;nome_produto;metodo_pagamento          | centro |   | centro 2 Café Pix [id_loja]
            loja;vendedor;nome_produto;produto                           |        |   | sul 2 Pix null [nome_produto]
            loja;vendedor;nome;cliente_nome                              |        |   | sul 2 null null [nome, cliente_nome]
            loja;vendedor;categoria_produto;                             |        |   | sul 2 null null [categoria_produto, #5]
            id_loja;nome_filial;a;b                                      |        | 1 | file-store
            loja;nome_vendedor;vendedor_nome;b                           |        |   | file-seller
            """)
    void headingsCountByTheirWords(String headings, String store, String seller, String expected) throws IOException {
        String result;
        try {
            Upload upload = check("valor;" + headings + " / 10,00;sul;Bia;Café;Pix", store, seller);
            SaleRow row = upload.rows().get(0);
            result = String.join(
                    " ",
                    row.store(),
                    row.seller(),
                    row.product(),
                    row.details().payment(),
                    upload.file().unusedColumns() + "");
        } catch (UnusableFileException e) {
            result = e.messageKey();
        }
        assertThat(result).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"12,50;Pix", "Café;Estornado", "LONG;Pix", "a\u2028b\u0085c;Pix\u202E", "Sangria;Fiado"})
    void columnFoundByWordsChangesNoIdAndNoVerdict(String values) throws IOException {
        String lines = " / 13/03/2026;10;" + values.replace("LONG", "x".repeat(150)) + " / 13/03/2026;20;Pão;Pix";
        Upload found = check("data;valor;nome_produto;metodo_pagamento" + lines, "sul", "1");
        Upload unknown = check("data;valor;a;b" + lines, "sul", "1");

        assertThat(found.result())
                .isEqualTo(unknown.result().replaceAll(" a$", " nome_produto").replaceAll(" b$", " metodo_pagamento"));
        assertThat(found.file().importId()).isEqualTo(unknown.file().importId());
        if (found.file().questions().isEmpty()) {
            assertThat(found.rows())
                    .map(SaleRow::id)
                    .isEqualTo(unknown.rows().stream().map(SaleRow::id).toList());
            assertThat(found.rows()).map(SaleRow::product).allMatch(text -> text.matches("[\\p{L}\\d, …]{1,100}"));
        }
    }

    /** The servers refuse a known id with other content. */
    @ParameterizedTest
    @CsvSource({"CUSTOMER, null null Eva", "PRODUCT, Café null null", "PAYMENT, null Pix Eva"})
    void saleOfAnOverlappingFileIsSentAsItWasRecorded(SaleField recorded, String expected) throws IOException {
        Upload upload = check(
                "id;data;valor;nome_produto;metodo_pagamento;cliente / a;13/03/2026;10,00;Café;Pix;Eva", "sul", "1");
        ImportedSales servers = new ImportedSales();
        servers.sales.put(
                "a", new Recorded("a", "2026-03-13", "sul", "1", "10.00", RecordedSales.State.VALID, Set.of(recorded)));
        DuplicateFinder finder = upload.summary().duplicateFinder();
        finder.compareWithRecordedSales(
                servers, upload.file(), "file", upload.summary().totalsByStore(), true);

        SaleRow sent = finder.selectSaleToRecord(upload.rows().get(0), false).orElseThrow();

        assertThat(String.join(
                        " ",
                        sent.product(),
                        sent.details().payment(),
                        sent.details().customer()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            valor;Hora;Cupom;;Loja / 1,00;10:00;7;x;sul  |                         | [Hora, Cupom, #4]
            ;valor;;produto; / ;1,00;;Café;              |                         | []
            ;valor;; / ;1,00;; / ;2,00;;x                |                         | [#4]
            valor;produto / 1,00;Café                    | column=ignore=produto   | [produto]
            valor;Qtd / 1,00;2                           | column=unit-price=valor | []
            valor;Cupom / 1,00;7                         | once-per=Cupom          | []
            valor;Canal / 1,00;a / 2,00;b                | skip=Canal=b            | []
            """)
    void columnsThatMakeNoDifferenceAreNamed(String text, String answer, String expected) throws IOException {
        Upload upload = answer == null ? check(text, "sul", "1") : check(text, "sul", "1", answer);

        assertThat(upload.file().unusedColumns()).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Date (UTC);Time         | 2026-03-13;1:30 AM                | 12 []
            Data;Hora (UTC)         | 13/03/2026;01h30                  | 12 []
            Date;Time               | 2026-03-13;01:30:00Z              | 12 []
            Date;Time;Time Zone     | 2026-03-13;01:30;Etc/UTC          | 12 []
            Date;Time;Zone          | 2026-03-13;01:30;UTC              | 12 []
            Date;Time;UTC Offset    | 2026-03-13;01:30;+00:00           | 12 []
            Date;Time;Zone          | 2026-03-13;01:30;North            | 13 [Time, Zone]
            data_venda_utc;hora_venda_utc             | 13/03/2026;01:30 | 12 []
            Purchase Date (UTC);Purchase Time (UTC)   | 2026-03-13;01:30 | 12 []
            Data de emissão (UTC);Hora de emissão     | 13/03/2026;01:30 | 12 []
            Purchase Date (UTC);Delivery Time (UTC)   | 2026-03-13;01:30 | 13 [Delivery Time (UTC)]
            Date;TZ                 | 2026-03-13 01:30;+00:00           | 12 []
            Date (UTC);Time (UTC)   | 2026-03-13 00:00:00;01:30         | 12 []
            Date (UTC);Time;Time UTC| 2026-03-13;22:30;01:30            | 12 [Time]
            [UTC] Date              | Mar 13, 2026, 1:30 AM             | 12 []
            Date in UTC             | 2026-03-13 01:30                  | 12 []
            Date                    | 2026-03-13 01:30 [GMT+00:00]      | 12 []
            Date                    | 2026-03-13 01:30 (UTC-3)          | 13 []
            Date (UTC-03:00);Time   | 2026-03-13;01:30                  | 13 [Time]
            Date (UTC)              | 2026-03-13 01:30 (BRT)            | 13 []
            Date;Time               | 2026-03-13;01:30                  | 13 [Time]
            Date;Time;TimeZone      | 2026-03-13;01:30;PDT              | 13 [Time, TimeZone]
            Date;Time;Time (UTC)    | 2026-03-13;22:30;01:30            | 13 [Time, Time (UTC)]
            Date;Time (UTC)         | 2026-03-13 22:30;01:30            | 13 [Time (UTC)]
            Date (BRT);Time (UTC)   | 2026-03-13;01:30                  | 13 [Time (UTC)]
            Date;Local Time;Time (UTC)       | 2026-03-13;22:30;01:30   | 13 [Local Time, Time (UTC)]
            Date;Time (UTC);Time (Local)     | 2026-03-13;01:30;22:30   | 13 [Time (UTC), Time (Local)]
            Date;Time (UTC-3);Time (UTC)     | 2026-03-13;22:30;01:30   | 13 [Time (UTC-3), Time (UTC)]
            Date;Time (EST);Time (UTC)       | 2026-03-13;20:30;01:30   | 13 [Time (EST), Time (UTC)]
            Date;localTime;Time              | 2026-03-13;22:30;01:30Z  | 13 [localTime, Time]
            Data;Hora (BRT);Hora (UTC)       | 13/03/2026;22:30;01:30   | 13 [Hora (BRT), Hora (UTC)]
            Data;Hora de Brasília;Hora (UTC) | 13/03/2026;22:30;01:30   | 13 [Hora de Brasília, Hora (UTC)]
            Data;Hora local da venda;Hora UTC| 13/03/2026;22:30;01:30   | 13 [Hora local da venda, Hora UTC]
            Date;Time (America/Bahia);Time (UTC)        | 2026-03-13;22:30;01:30 | 13 [Time (America/Bahia), Time (UTC)]
            Data;Hora (horário de Brasília);Hora (UTC)  | 13/03/2026;22:30;01:30 | 13 [Hora (horário de Brasília), Hora (UTC)]
            Date;Time (UTC);Local Date;Local Time       | 2026-03-13;01:30;2026-03-12;22:30 | 12 [Local Date, Local Time]
            Date;Time;TimeZone;Local Time    | 2026-03-13;01:30;UTC;22:30 | 12 [Local Time]
            Data;Local;Hora (UTC)            | 13/03/2026;Feira;01:30   | 12 [Local]
            Date (UTC);Local Time;Time (UTC) | 2026-03-13;22:30;01:30   | 12 [Local Time]
            Date (UTC);Time (local) | 2026-03-13;01:30                  | 13 [Time (local)]
            Date (UTC);Time (UTC)   | 2026-03-13;unknown                | 13 [Time (UTC)]
            Created;UTC Date        | 2026-03-13;2026-03-14 01:30       | 13 [UTC Date]
            """)
    void onlyATimeThatTheFileCallsUtcChangesTheDay(String headings, String cells, String expected) throws IOException {
        Upload upload = check("valor;" + headings + " / 10,00;" + cells, "sul", "1");

        assertThat(upload.rows().get(0).date().substring(8) + " "
                        + upload.file().unusedColumns())
                .isEqualTo(expected);
    }

    @Test
    void lineWithoutADateHasTheDateAboveAndItsOwnTime() throws IOException {
        Upload carried = check("Date (UTC);Time;valor / 2026-03-13;01:30;1,00 / ;15:00;2,00", "sul", "1");

        assertThat(carried.rows()).map(SaleRow::date).containsExactly("2026-03-12", "2026-03-13");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ;;;7;                     | 1 sales, 1.00
            2026-03-13;;;7;1,00       | 1 sales, 1.00
            2026-03-13;01:30;;7;1,00  | 1 sales, 1.00
            2026-03-14;;;7;1,00       | 2 sales, 2.00
            """)
    void furtherItemOfAnOrderHasTheTimeAndZoneOfItsFirst(String item, String expected) throws IOException {
        Upload order = check("Date;Time;TZ;Order;Order total / 2026-03-13;01:30;UTC;7;1,00 / " + item, "sul", "1");

        assertThat(order.result()).isEqualTo(expected);
    }

    /** Each result is that of release 0.9, which has converted only the times in the first three forms. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Date (UTC);Amount   | ' 23:00'               | ' 01:00'               | asks order Order
            Date;Amount         | ' 23:00 GMT (Iceland)' | ' 01:00 GMT (Iceland)' | asks order Order
            Date;Total          | T23:00Z                | T01:00Z                | line 3 order-total
            Date;Amount         | ' 23:00 (UTC)'         | ' 01:00 (UTC)'         | 2 sales, 2.00
            Date;Time;TZ;Amount | ;23:00;UTC             | ;01:00;UTC             | 2 sales, 2.00
            Date;Time UTC;Total | ;23:00                 | ;01:00                 | 2 sales, 2.00
            """)
    void numberThatRepeatsAfterMidnightInUtcCausesNoNewQuestion(
            String headings, String before, String after, String expected) throws IOException {
        String lines = " / 2026-03-12" + before + ";1,00;7 / 2026-03-13" + after + ";1,00;7";

        assertThat(check(headings + ";Order" + lines, "sul", "1").result()).isEqualTo(expected);
    }

    /** The two amounts of order 8 make the repeat look like chance, so nothing else stops the import. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Total                | ;1,00       | 15:00;1,00      | line 3 order-total
            Total                | 00:00;1,00  | 15:00;1,00      | line 3 order-total
            Total                | 15:00;1,00  | -;1,00          | line 3 order-total
            Total;Refunded       | 01:00;1,00; | 15:00;1,00;0,20 | asks order Order
            Order total;Refunded | 01:00;1,00; | 15:00;1,00;0,20 | asks order Order
            """)
    void totalThatRepeatsOnOneDayInUtcIsNotCountedTwice(String headings, String first, String second, String expected)
            throws IOException {
        String lines = " / 7;2026-03-12;" + first + " / 7;2026-03-12;" + second
                + " / 8;2026-03-12;15:00;3,00 / 8;2026-03-12;15:00;4,00";

        assertThat(check("Order;Date;Time UTC;" + headings + lines, "sul", "1").result())
                .isEqualTo(expected);
    }

    private static Map<String, String> workbook(String... rows) {
        String all = cell("Data") + cell("Produto") + cell("Valor") + "</row><row>" + String.join("</row><row>", rows);
        return Workbooks.parts("<row>" + all + "</row>", "", Workbooks.STYLES);
    }

    @Test
    void emptyLastCellOfAWorkbookIsAnEmptyAmount() throws IOException {
        assertThat(Upload.result(Workbooks.zip(workbook(cell("13/03/2026") + cell("Pão"))), List.of()))
                .isEqualTo("line 2 bad-amount");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            <c s="1" t="d"><v>2026-03-13T12:00:00</v></c>                  | false
            <c t = 'd' s='1'><v>2026-03-13</v></c>                         | true
            <x:c xmlns:x='x' t='d'><v>2026-03-13T23:59:59.999999</v></x:c> | false
            <c t='d'><f>TODAY()</f><v>2026-03-13T00:00:00.000</v></c>      | true
            <c s='1'><v>46094</v></c>                                      | true
            """)
    void strictWorkbookGivesTheSalesAndIdsOfAUsualOne(String date, boolean hasStrictNamespace) throws IOException {
        String rest = cell("c t='d'") + "<c><v>10</v></c>";
        String rows = "</row><row>";
        // More than one chunk of the converter.
        Map<String, String> strict = workbook((date + rest + rows).repeat(700));
        if (hasStrictNamespace) {
            strict.replaceAll((name, xml) -> xml.replace(
                    "schemas.openxmlformats.org/officeDocument/2006", "purl.oclc.org/ooxml/officeDocument"));
        }
        Map<String, String> usual = workbook(("<c s='1'><v>46094.5</v></c>" + rest + rows).repeat(700));

        assertThat(Upload.check(Workbooks.zip(strict), List.of()).rows())
                .hasSize(700)
                .isEqualTo(Upload.check(Workbooks.zip(usual), List.of()).rows());
    }
}

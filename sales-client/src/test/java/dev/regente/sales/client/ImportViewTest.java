package dev.regente.sales.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.client.view.ImportView;
import dev.regente.sales.client.view.Texts;
import dev.regente.sales.file.SalesFile;
import dev.regente.sales.file.model.Catalog;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.Place;
import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.table.UnusableFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages about files that cannot be read. */
class ImportViewTest {
    private static final Catalog KNOWN = Catalog.of(
            List.of(new Place("sul", "Praça Sul"), new Place("norte", "Praça Norte")),
            List.of(new Place("01234567890", "Zé")));

    @TempDir
    private Path directory;

    /** A slash stands for a line break. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                             | the file is empty",
                "boutique,amount                                | must name the columns store and amount",
                "store,amount,store/x,1,y                       | names a column twice",
                "\"store,amount/x,1                             | line 1: a quote is not closed",
                "<html><table><tr><td>loja                      | it is a web page",
                "loja;valor/sul;5,00                            | no column names the seller",
                "loja;total;valor total;vendedor/sul;5;5;Zé     | total, valor total",
                "loja,valor,nota,vendedor/sul,10,50,Zé          | a comma seems to cut the amounts",
                "loja;qtd;preço;vendedor/sul;2;5,00;Zé          | may be the price of one piece",
                "loja;valor;vendedor;Data do movimento/sul;5;Zé; | is Data do movimento the day of the sale",
                "filial;quanto/sul;5                            | not: filial, quanto",
                "store;date;amount;seller/sul;01.02.2026;5.00;Zé | the day may stand first or the month",
                "store;date;amount;seller/sul;13.02.2026;5;Zé/sul;02.13.2026;5;Zé | the day stands first, in 02.13.2026 the month"
            })
    void refusalNamesItsCause(String text, String message) throws Exception {
        Path file = Files.writeString(directory.resolve("sales.csv"), text.replace('/', '\n'));
        ImportView view = new ImportView(new Texts(Locale.ENGLISH));

        assertThatThrownBy(() -> SalesFile.open(file, ImportOptions.NONE, KNOWN)
                        .<SaleVisitor<RuntimeException>>check(() -> row -> {}))
                .isInstanceOfSatisfying(
                        UnusableFile.class, e -> assertThat(view.unusable(e)).contains(message));
    }
}

package dev.regente.sales.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.client.view.ImportView;
import dev.regente.sales.client.view.LocalizedMessages;
import dev.regente.sales.file.SalesFile;
import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.table.UnusableFileException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages about files that cannot be read. */
class ImportViewTest {
    private static final StoreAndSellerCatalog KNOWN = StoreAndSellerCatalog.of(
            List.of(new CatalogEntry("sul", "Praça Sul"), new CatalogEntry("norte", "Praça Norte")),
            List.of(new CatalogEntry("01234567890", "Zé")));

    @TempDir
    private Path directory;

    /** A slash stands for a line break. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                             | the file is empty",
                "boutique,amount                                | does not say which store these sales are from",
                "boutique,how much                              | no amount column and no store column was recognized",
                "store,amount,store/x,1,y                       | several columns have the same meaning",
                "\"store,amount/x,1                             | line 1: a quote is not closed",
                "<html><table><tr><td>loja                      | it is a web page",
                "loja;valor/sul;5,00                            | the file has no seller column",
                "loja;total;valor total;vendedor/sul;5;5;Zé     | total, valor total",
                "loja,valor,nota,vendedor/sul,10,50,Zé          | decimal commas seem to split the amounts",
                "loja;qtd;preço;vendedor/sul;2;5,00;Zé          | may be a unit price",
                "loja;valor;vendedor;Data do movimento/sul;5;Zé; | Data do movimento may hold the date of the sale",
                "filial;quanto/sul;5                            | The headings are: filial, quanto",
                "store;date;amount;seller/sul;01.02.2026;5.00;Zé | dates like 01.02.2026 are ambiguous",
                "store;date;amount;seller/sul;13.02.2026;5;Zé/sul;02.13.2026;5;Zé | has the day first, but 02.13.2026 has the month first"
            })
    void refusalNamesItsCause(String text, String message) throws Exception {
        Path file = Files.writeString(directory.resolve("sales.csv"), text.replace('/', '\n'));
        ImportView view = new ImportView(new LocalizedMessages(Locale.ENGLISH));

        assertThatThrownBy(() -> SalesFile.open(file, ImportOptions.NONE, KNOWN)
                        .<SaleVisitor<RuntimeException>>checkAndDetectFormat(() -> row -> {}))
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        e -> assertThat(view.formatUnusableFile(e)).contains(message));
    }
}

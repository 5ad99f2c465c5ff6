package dev.regente.sales.file;

import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.FileReadLimits;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** A test file that was checked with the limits of an upload. Lines without a store belong to the store "centro". */
record Upload(SalesFile file, FileSummary summary) {
    static final StoreAndSellerCatalog STORES = StoreAndSellerCatalog.of(
            List.of(new CatalogEntry("centro", "Loja do Centro"), new CatalogEntry("sul", "Praça Sul")), List.of());

    static final ImportAnswers TODAY = ImportAnswers.NONE.withAdded(List.of(ImportAnswers.TODAY));
    static final ImportOptions HINTS = new ImportOptions(null, null, null, "centro", null);

    /** A file without dates has sales of today. */
    static Upload check(byte[] bytes, List<String> answers) throws IOException {
        return check(bytes, HINTS.withAnswers(TODAY.withAdded(answers)));
    }

    /** The deadline only ends a test that hangs. */
    static Upload check(byte[] bytes, ImportOptions options) throws IOException {
        SalesFile file =
                SalesFile.open(FileContent.of(bytes, FileReadLimits.forUpload(Duration.ofMinutes(5))), options, STORES);
        return new Upload(
                file, file.checkAndDetectFormat(() -> new FileSummary(LocalDate.of(2026, 3, 31), false, lines -> {})));
    }

    /** Returns the first bad line, the first question, the number and sum of the sales, or the reason of a refusal. */
    static String result(byte[] bytes, List<String> answers) throws IOException {
        try {
            return check(bytes, answers).result();
        } catch (UnusableFileException e) {
            return e.reason().equals("file-too-large")
                    ? e.reason() + " " + e.arguments().get(0)
                    : e.messageKey();
        }
    }

    String result() {
        if (!summary.badLines().isEmpty()) {
            return "line " + summary.badLines().get(0).line() + " "
                    + summary.badLines().get(0).reason();
        }
        if (!file.questions().isEmpty()) {
            ImportQuestion first = file.questions().get(0);
            return ((first.stops() ? "asks " : "mentions ") + first.kind().lowerCaseName() + " " + first.column())
                    .strip();
        }
        return summary.overallTotals().count() + " sales, "
                + summary.overallTotals().total();
    }

    List<String> offeredAnswers() {
        return file.questions().stream()
                .flatMap(question -> question.choices().stream())
                .flatMap(choice -> choice.answers().stream())
                .toList();
    }

    List<SaleRow> rows() throws IOException {
        List<SaleRow> rows = new ArrayList<>();
        file.<RuntimeException>readSales(rows::add);
        return rows;
    }
}

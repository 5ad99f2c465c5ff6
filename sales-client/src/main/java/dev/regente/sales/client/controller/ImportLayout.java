package dev.regente.sales.client.controller;

import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SavedLayouts;
import dev.regente.sales.file.SalesFile;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Loads, saves and deletes the layout of an imported file. A layout is a set of import options ({@link ImportAnswers}) that
 * say what columns and values mean. The user saves it once for all files with the same column headings.
 */
final class ImportLayout {
    private final SalesAction command;
    private final SavedLayouts layouts;

    ImportLayout(SalesAction command) {
        this.command = command;
        layouts = command.options().openSessionFile().savedLayouts();
    }

    /**
     * Returns {@code options} combined with the layout saved for the file's headings. Options from the command line
     * take precedence.
     *
     * @param forget true to delete the saved layout instead of using it
     */
    ImportOptions applySavedLayout(Path file, ImportOptions options, StoreAndSellerCatalog catalog, boolean forget)
            throws SalesException {
        if (layouts.isEmpty()) {
            return options;
        }
        List<String> headings;
        try {
            headings = SalesFile.open(file, options, catalog).columns().header();
        } catch (UnusableFileException e) {
            headings = e.headings();
        } catch (IOException e) {
            throw SalesException.unusableFile(file, e);
        }
        if (forget && layouts.delete(headings)) {
            printNotice("import.layout.forgotten");
        }
        Optional<ImportAnswers> saved = options.answers().skipsQuestions() ? Optional.empty() : layouts.find(headings);
        if (saved.isEmpty()) {
            return options;
        }
        printNotice("import.layout.used", layouts.pathFor(headings));
        try {
            return options.withAnswers(saved.get().withAdded(options.answers().toTexts()));
        } catch (IllegalArgumentException e) {
            throw command.usageError(e.getMessage());
        }
    }

    void save(SalesFile sales, ImportAnswers answers) throws SalesException {
        layouts.save(sales.columns().header(), answers);
        printNotice("import.layout.saved", layouts.pathFor(sales.columns().header()));
    }

    private void printNotice(String key, Object... arguments) {
        if (!command.options().isJsonOutput()) {
            SalesAction.printLine(command.err(), command.texts().formatMessage(key, arguments));
        }
    }
}

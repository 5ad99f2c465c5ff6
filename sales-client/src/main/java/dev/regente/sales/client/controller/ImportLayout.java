package dev.regente.sales.client.controller;

import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SavedLayouts;
import dev.regente.sales.file.SalesFile;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.nio.charset.Charset;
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
        List<String> headings = readHeadings(file, options, catalog);
        if (!forget
                && !options.answers().skipsQuestions()
                && options.answers().encoding().isEmpty()) {
            Optional<Charset> encoding = layouts.find(headings).flatMap(ImportAnswers::encoding);
            if (encoding.isPresent()) {
                return applySavedLayout(
                        file, options.withAnswers(addEncoding(options.answers(), encoding.get())), catalog, false);
            }
        }
        if (forget) {
            forget(file, headings, options, catalog);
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

    private void forget(Path file, List<String> headings, ImportOptions options, StoreAndSellerCatalog catalog)
            throws SalesException {
        List<String> decoded = headings;
        try {
            Optional<Charset> encoding = layouts.find(headings).flatMap(ImportAnswers::encoding);
            decoded = encoding.isEmpty() ? headings : readHeadings(file, options.withEncoding(encoding.get()), catalog);
        } catch (SalesException damaged) {
            // A damaged layout is deleted too.
        }
        boolean wasSaved = layouts.delete(headings);
        if (layouts.delete(decoded) || wasSaved) {
            printNotice("import.layout.forgotten");
        }
    }

    /**
     * Saves the answers of {@code options}. Until its encoding is known, a file may seem to have other headings. The
     * encoding is therefore saved under those too.
     */
    void save(Path file, SalesFile sales, ImportOptions options, StoreAndSellerCatalog catalog) throws SalesException {
        Optional<Charset> encoding = options.answers().encoding();
        if (encoding.isPresent()) {
            List<String> undecoded = readHeadings(file, options.withAnswers(ImportAnswers.NONE), catalog);
            if (!undecoded.isEmpty()) {
                layouts.save(undecoded, addEncoding(ImportAnswers.NONE, encoding.get()));
            }
        }
        layouts.save(sales.columns().header(), options.answers());
        printNotice("import.layout.saved", layouts.pathFor(sales.columns().header()));
    }

    private static ImportAnswers addEncoding(ImportAnswers answers, Charset encoding) {
        return answers.withAdded(List.of(ImportAnswers.formatEncodingAnswer(encoding)));
    }

    private static List<String> readHeadings(Path file, ImportOptions options, StoreAndSellerCatalog catalog)
            throws SalesException {
        try {
            return SalesFile.open(file, options, catalog).columns().header();
        } catch (UnusableFileException e) {
            return e.headings();
        } catch (IOException e) {
            throw SalesException.unusableFile(file, e);
        }
    }

    private void printNotice(String key, Object... arguments) {
        if (!command.options().isJsonOutput()) {
            SalesAction.printLine(command.err(), command.texts().formatMessage(key, arguments));
        }
    }
}

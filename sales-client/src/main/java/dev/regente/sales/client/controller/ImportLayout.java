package dev.regente.sales.client.controller;

import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SavedLayouts;
import dev.regente.sales.file.Catalog;
import dev.regente.sales.file.SalesFile;
import dev.regente.sales.table.Answers;
import dev.regente.sales.table.UnusableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds, saves and deletes the layout of the file that {@code import} reads, and tells the user. */
final class ImportLayout {
    private final SalesAction command;
    private final SavedLayouts layouts;

    ImportLayout(SalesAction command) {
        this.command = command;
        layouts = command.options().openSessionFile().layouts();
    }

    /** Adds the answers that were saved for the headings of the file; options take precedence. With {@code forget}, deletes them instead. */
    SalesFile.Hints addSaved(Path file, SalesFile.Hints hints, Catalog catalog, boolean forget) throws SalesException {
        if (layouts.isEmpty()) {
            return hints;
        }
        List<String> headings;
        try {
            headings = SalesFile.open(file, hints, catalog).columns().header();
        } catch (UnusableFile e) {
            headings = e.headings();
        } catch (IOException e) {
            throw SalesException.unusableFile(file, e);
        }
        if (forget && layouts.forget(headings)) {
            tell("import.layout.forgotten");
        }
        Optional<Answers> saved = hints.answers().isGuessing() ? Optional.empty() : layouts.find(headings);
        if (saved.isEmpty()) {
            return hints;
        }
        tell("import.layout.used", layouts.file(headings));
        try {
            return hints.with(saved.get().and(hints.answers().texts()));
        } catch (IllegalArgumentException e) {
            throw command.usageError(e.getMessage());
        }
    }

    void save(SalesFile sales, Answers answers) throws SalesException {
        layouts.save(sales.columns().header(), answers);
        tell("import.layout.saved", layouts.file(sales.columns().header()));
    }

    private void tell(String key, Object... arguments) {
        if (!command.options().json()) {
            SalesAction.printLine(command.err(), command.texts().text(key, arguments));
        }
    }
}

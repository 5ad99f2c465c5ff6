package dev.regente.sales.client.view;

import dev.regente.sales.file.DuplicateFinder;
import dev.regente.sales.file.SimilarLines;
import dev.regente.sales.file.text.TextSanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Formats the advice about lines that look like recorded sales. Only the user knows whether they are those sales, so all
 * advice depends on one question, whose answer is "all", "none" or "some". {@code ImportHistoriesIT} follows it.
 *
 * @param idColumn the heading of the file's own ids, or null if it has none or they are ignored
 */
public record SimilarLinesView(LocalizedMessages texts, DuplicateFinder duplicates, String idColumn) {
    /** Formats some of the lines. */
    public List<String> formatExamples() {
        List<SimilarLines.Example> examples = duplicates.similarLines().examples();
        List<String> lines = new ArrayList<>(List.of(texts.formatMessage("import.examples")));
        for (SimilarLines.Example one : examples) {
            lines.add("  " + texts.formatMessage("import.line", one.line(), TextSanitizer.sanitize(one.text())));
        }
        if (duplicates.similarCount() > examples.size()) {
            lines.add("  " + texts.formatMessage("import.more", duplicates.similarCount() - examples.size()));
        }
        return lines;
    }

    /** Formats the question, with the step for each answer. */
    public List<String> formatQuestion() {
        return ask(texts.formatMessage("import.choose"));
    }

    /**
     * Formats the warning about left-out lines with ids of their own.
     *
     * @param recordsSales whether this command goes on to record any sale
     */
    public String formatNewIdsWarning(boolean recordsSales) {
        return texts.formatMessage(
                "import.new-ids", duplicates.similarLines().newIdCount(), canRepeatWithAll(recordsSales) ? 0 : 1);
    }

    /**
     * Formats how to undo the choice after an import.
     *
     * @param all whether the lines were sent, instead of left out
     * @param importId the id of the import, or null if it has recorded nothing
     * @param ignoredIdColumn the heading of ids that this command has ignored without an option, or null
     */
    public List<String> formatUndo(boolean all, UUID importId, String ignoredIdColumn) {
        String heading = idColumn == null ? ignoredIdColumn : idColumn;
        String redo = texts.formatMessage("import.redo", heading == null ? 0 : 1, heading);
        if (importId != null) {
            redo = texts.formatMessage("import.redo.void", importId, redo);
        }
        String key;
        if (all) {
            key = "import.undo.recorded";
        } else {
            key = canRepeatWithAll(importId != null) ? "import.undo.left-out" : "import.undo.left-out.redo";
        }
        List<String> lines = formatExamples();
        lines.addAll(ask(texts.formatMessage(key, redo)));
        return lines;
    }

    /**
     * Returns whether {@code --all} then adds exactly the left-out lines. It would also bring back sales that were voided by
     * themselves. And until the servers know an import of the file, it ignores ids that are used, and records every line.
     */
    private boolean canRepeatWithAll(boolean recordsSales) {
        return duplicates.voidedAloneCount() == 0 && (recordsSales || !duplicates.hasUsedIds());
    }

    private List<String> ask(String answers) {
        return (texts.formatMessage("import.ask-alike") + "\n" + answers)
                .lines()
                .toList();
    }
}

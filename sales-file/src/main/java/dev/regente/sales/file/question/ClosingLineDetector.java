package dev.regente.sales.file.question;

import dev.regente.sales.file.parse.CellValueRules;
import dev.regente.sales.file.parse.ValueCategory;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportAnswers.Meaning;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.TextNormalizer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects closing lines: lines that look like sales but hold the total of a day or shift, such as the end-of-day report
 * of a {@linkplain dev.regente.sales.file till}. The amount of an ordinary sale may equal such a total by chance. A
 * line whose amount equals the total is therefore suspected only if one of these conditions also holds:
 *
 * <ul>
 * <li>One of the line's cells contains a word for a closing.
 * <li>On most days, the line with the day's total has the same text in some column.
 * </ul>
 */
final class ClosingLineDetector {
    private static final int MAX_OPEN_DAYS = 100;
    private static final int MAX_LABELS = 200;

    /**
     * A column and one of its cell values, such as "Closing" in the column "Type". Such a pair may identify the closing
     * lines.
     */
    private record Label(int column, String text) {}

    /** Statistics of the lines that have one label. */
    private static final class LabelStats {
        private int count;
        private long cents;
        /** The number of lines whose amount equals the sum of the preceding sales. */
        private int runningSums;
        /**
         * The number of lines whose amount equals the sum of the other sales of their day, on days with at least two
         * other sales.
         */
        private int daySums;
    }

    /** Running totals, in cents, for one store, till and day. */
    private static final class DayTotals {
        private AmbiguityDetector.Entry first;
        private AmbiguityDetector.Entry last;
        private int lines;
        private long sum;
        private long sales;
        private long salesOfShift;
    }

    private final ColumnMapping columns;
    private final CellValueRules meanings;
    private final List<Integer> textColumns;
    private final CellValueCache<Boolean> closingWords = new CellValueCache<>(ValueCategory::mentionsClosing);
    private final Map<String, DayTotals> openDays = new LinkedHashMap<>();
    private final Map<Label, LabelStats> labels = new LinkedHashMap<>();
    private int daysWithSeveralSales;
    private long allSales;

    ClosingLineDetector(ColumnMapping columns, List<Integer> unknown, CellValueRules meanings) {
        this.columns = columns;
        this.meanings = meanings;
        textColumns = Stream.concat(
                        Stream.of(
                                        SaleField.PRODUCT,
                                        SaleField.KIND,
                                        SaleField.NOTE,
                                        SaleField.CUSTOMER,
                                        SaleField.PAYMENT)
                                .flatMap(field -> columns.getColumnIndexes(field).stream()),
                        unknown.stream())
                .toList();
    }

    /** Adds a line that is imported as a sale. */
    void add(AmbiguityDetector.Entry entry) {
        DayTotals day = openDays.computeIfAbsent(entry.groupKey(), any -> new DayTotals());
        long cents = entry.counted();
        boolean isSum = cents == day.salesOfShift || cents == day.sales || cents == allSales;
        boolean isClosing = false;
        for (int column : textColumns) {
            String text = TextNormalizer.truncate(ColumnMapping.cellAt(entry.cells(), column));
            boolean hasClosingWord = TextNormalizer.beginsWithLetter(text) && closingWords.apply(text);
            Label label = new Label(column, text);
            LabelStats lines = hasClosingWord ? getOrCreateStats(label) : labels.get(label);
            if (lines != null) {
                lines.count++;
                lines.cents += cents;
                lines.runningSums += hasClosingWord && isSum ? 1 : 0;
            }
            isClosing |= hasClosingWord && isSum;
        }
        day.first = day.first == null ? entry : day.first;
        day.last = entry;
        day.lines++;
        day.sum += cents;
        day.sales += isClosing ? 0 : cents;
        day.salesOfShift = isClosing ? 0 : day.salesOfShift + cents;
        allSales += isClosing ? 0 : cents;
        if (openDays.size() > MAX_OPEN_DAYS) {
            finishDay(openDays.remove(openDays.keySet().iterator().next()));
        }
    }

    /** Returns the statistics for a label, or null if the label is new and {@link #MAX_LABELS} has been reached. */
    private LabelStats getOrCreateStats(Label label) {
        return labels.size() < MAX_LABELS ? labels.computeIfAbsent(label, any -> new LabelStats()) : labels.get(label);
    }

    /**
     * Checks whether one line of a finished day holds the total of the day's other lines. If so, increments {@code
     * daySums} for each label of that line. Only two lines are checked: the day's last line, and its first line in case
     * the file lists the newest sales first.
     */
    private void finishDay(DayTotals day) {
        if (day.lines < 3) {
            return;
        }
        daysWithSeveralSales++;
        AmbiguityDetector.Entry total = day.last.counted() * 2 == day.sum ? day.last : day.first;
        if (total.counted() * 2 != day.sum) {
            return;
        }
        for (int column : textColumns) {
            String text = TextNormalizer.truncate(ColumnMapping.cellAt(total.cells(), column));
            LabelStats lines = text.isEmpty() || TextNormalizer.beginsWithLetter(text)
                    ? getOrCreateStats(new Label(column, text))
                    : null;
            if (lines != null) {
                lines.daySums++;
            }
        }
    }

    private boolean mayMarkClosingLines(Label label, LabelStats lines) {
        boolean hasSums = closingWords.apply(label.text())
                ? lines.runningSums + lines.daySums > 0
                : lines.daySums > 1 && lines.daySums * 2 > daysWithSeveralSales;
        return hasSums && meanings.findMeaning(label.column(), label.text()) == null;
    }

    /** Returns a question about the first column whose values distinguish closing lines from sales, if there is one. */
    Optional<ImportQuestion> finishDaysAndFindQuestion(int sales, long cents, OptionPreview preview)
            throws IOException {
        openDays.values().forEach(this::finishDay);
        openDays.clear();
        boolean isAnswered = labels.keySet().stream()
                .anyMatch(label ->
                        labels.get(label).daySums > 0 && meanings.findMeaning(label.column(), label.text()) != null);
        for (int column : textColumns) {
            String heading = columns.label(column);
            List<ImportQuestion.Choice> choices = new ArrayList<>();
            for (Map.Entry<Label, LabelStats> each : labels.entrySet()) {
                Label label = each.getKey();
                LabelStats lines = each.getValue();
                if (label.column() != column || !mayMarkClosingLines(label, lines)) {
                    continue;
                }
                String value = ImportAnswers.toDisplayText(label.text());
                List<String> answers =
                        List.of(Meaning.SALE.formatAnswer(heading, value), Meaning.SKIP.formatAnswer(heading, value));
                if (closingWords.apply(label.text())) {
                    choices.add(new ImportQuestion.Choice(
                            value, lines.count, AmountParser.fromCents(lines.cents), answers));
                } else if (!isAnswered) {
                    // The statistics are not exact for this label: they miss the lines that came before the label was
                    // first suspected, and ordinary sales may have the label too. To get the exact count and total,
                    // read the file again with these lines skipped.
                    for (ImportQuestion.Choice rest :
                            preview.previewAnswers(List.of(new OptionPreview.Candidate(value, answers.get(1))))) {
                        int count = sales - rest.lines();
                        if (count < 2 * lines.daySums) {
                            choices.add(new ImportQuestion.Choice(
                                    value, count, AmountParser.fromCents(cents).subtract(rest.sum()), answers));
                        }
                    }
                }
            }
            if (!choices.isEmpty()) {
                return Optional.of(new ImportQuestion(ImportQuestion.Kind.VALUES, heading, true, choices));
            }
        }
        return Optional.empty();
    }
}

package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Answers.Meaning;
import dev.regente.sales.table.Cache;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.TextNormalizer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds lines that look like sales, but have the sum of their day or shift, such as the closing of the till. One such amount may be
 * chance, so either the line's text must speak of a closing, or lines with this text must have the sum on most days.
 */
final class ClosingLines {
    private static final int MAX_OPEN_DAYS = 100;
    private static final int MAX_LABELS = 200;

    private static final Pattern CLOSING = Pattern.compile(
            "\\b(fechamento|fecho|encerramento|apurado|resumo|total (d[aeo]|del|of|geral)|(daily|day|shift) total|soma|cierre|corte de caja|closing|close|closeout"
                    + "|summary|end of (the )?(day|shift)|eod|cash.?up|takings|(reducao|leitura) [xz]|z.report|\\w*abschluss)\\b");

    private record Label(int column, String text) {}

    /** The lines with one label. */
    private static final class Lines {
        private int count;
        private long cents;
        /** How many have the sum of the sales before them. */
        private int runningSums;
        /** How many have the sum of all other sales of their day, which are two or more. */
        private int daySums;
    }

    /** The lines of one store, till and day. Sums are in cents. */
    private static final class Day {
        private Survey.Entry first;
        private Survey.Entry last;
        private int lines;
        private long sum;
        private long sales;
        private long salesOfShift;
    }

    private final Columns columns;
    private final ValueAnswers meanings;
    private final List<Integer> textColumns;
    private final Cache<Boolean> closingWords = new Cache<>(ClosingLines::speaksOfClosing);
    private final Map<String, Day> openDays = new LinkedHashMap<>();
    private final Map<Label, Lines> labels = new LinkedHashMap<>();
    private int daysWithSeveralSales;
    private long allSales;

    ClosingLines(Columns columns, List<Integer> unknown, ValueAnswers meanings) {
        this.columns = columns;
        this.meanings = meanings;
        textColumns = Stream.concat(
                        Stream.of(Field.PRODUCT, Field.KIND, Field.NOTE, Field.CUSTOMER, Field.PAYMENT)
                                .flatMap(field -> columns.indexes(field).stream()),
                        unknown.stream())
                .toList();
    }

    static boolean speaksOfClosing(String text) {
        return CLOSING.matcher(TextNormalizer.normalize(text)).find();
    }

    /** Adds a line that counts. */
    void add(Survey.Entry entry) {
        Day day = openDays.computeIfAbsent(entry.place(), any -> new Day());
        long cents = entry.counted();
        boolean isSum = cents == day.salesOfShift || cents == day.sales || cents == allSales;
        boolean isClosing = false;
        for (int column : textColumns) {
            String text = TextNormalizer.beginning(Columns.cell(entry.cells(), column));
            boolean isNamed = TextNormalizer.beginsWithLetter(text) && closingWords.apply(text);
            Label label = new Label(column, text);
            Lines lines = isNamed ? linesOf(label) : labels.get(label);
            if (lines != null) {
                lines.count++;
                lines.cents += cents;
                lines.runningSums += isNamed && isSum ? 1 : 0;
            }
            isClosing |= isNamed && isSum;
        }
        day.first = day.first == null ? entry : day.first;
        day.last = entry;
        day.lines++;
        day.sum += cents;
        day.sales += isClosing ? 0 : cents;
        day.salesOfShift = isClosing ? 0 : day.salesOfShift + cents;
        allSales += isClosing ? 0 : cents;
        if (openDays.size() > MAX_OPEN_DAYS) {
            finish(openDays.remove(openDays.keySet().iterator().next()));
        }
    }

    /** Returns null if there is no room for a new label. */
    private Lines linesOf(Label label) {
        return labels.size() < MAX_LABELS ? labels.computeIfAbsent(label, any -> new Lines()) : labels.get(label);
    }

    /** The sum of a day is its last line, or its first if the newest lines come first. */
    private void finish(Day day) {
        if (day.lines < 3) {
            return;
        }
        daysWithSeveralSales++;
        Survey.Entry total = day.last.counted() * 2 == day.sum ? day.last : day.first;
        if (total.counted() * 2 != day.sum) {
            return;
        }
        for (int column : textColumns) {
            String text = TextNormalizer.beginning(Columns.cell(total.cells(), column));
            Lines lines =
                    text.isEmpty() || TextNormalizer.beginsWithLetter(text) ? linesOf(new Label(column, text)) : null;
            if (lines != null) {
                lines.daySums++;
            }
        }
    }

    private boolean isSuspect(Label label, Lines lines) {
        boolean hasSums = closingWords.apply(label.text())
                ? lines.runningSums + lines.daySums > 0
                : lines.daySums > 1 && lines.daySums * 2 > daysWithSeveralSales;
        return hasSums && meanings.meaning(label.column(), label.text()) == null;
    }

    /** Returns the question about the first column that tells the closing lines from the sales. */
    Optional<Doubt> doubt(int sales, long cents, AnswerTrials trials) throws IOException {
        openDays.values().forEach(this::finish);
        openDays.clear();
        boolean isSettled = labels.keySet().stream()
                .anyMatch(label ->
                        labels.get(label).daySums > 0 && meanings.meaning(label.column(), label.text()) != null);
        for (int column : textColumns) {
            String heading = columns.label(column);
            List<Doubt.Choice> choices = new ArrayList<>();
            for (Map.Entry<Label, Lines> each : labels.entrySet()) {
                Label label = each.getKey();
                Lines lines = each.getValue();
                if (label.column() != column || !isSuspect(label, lines)) {
                    continue;
                }
                String value = Answers.shown(label.text());
                List<String> answers =
                        List.of(Meaning.SALE.answer(heading, value), Meaning.SKIP.answer(heading, value));
                if (closingWords.apply(label.text())) {
                    choices.add(new Doubt.Choice(value, lines.count, Survey.amount(lines.cents), answers));
                } else if (!isSettled) {
                    // its earlier lines were not counted, and ordinary sales may have this text too
                    for (Doubt.Choice rest : trials.run(List.of(new AnswerTrials.Candidate(value, answers.get(1))))) {
                        int count = sales - rest.lines();
                        if (count < 2 * lines.daySums) {
                            choices.add(new Doubt.Choice(
                                    value, count, Survey.amount(cents).subtract(rest.sum()), answers));
                        }
                    }
                }
            }
            if (!choices.isEmpty()) {
                return Optional.of(new Doubt(Doubt.Kind.VALUES, heading, true, choices));
            }
        }
        return Optional.empty();
    }
}

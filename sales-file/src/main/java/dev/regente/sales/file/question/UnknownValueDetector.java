package dev.regente.sales.file.question;

import dev.regente.sales.file.model.ColumnBreakdown;
import dev.regente.sales.file.parse.CellValueRules;
import dev.regente.sales.file.parse.EntryClassifier;
import dev.regente.sales.file.parse.InvalidLineException;
import dev.regente.sales.file.parse.ValueCategory;
import dev.regente.sales.file.text.HashedTextMap;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportAnswers.Meaning;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.ShopCurrency;
import dev.regente.sales.table.TextNormalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Detects cell values that suggest that their lines are not sales, so that the user can be asked what the values mean.
 * Examples are an entry type that is not known (unlike "sale" or "refund"), an unpaid status and a foreign currency.
 * For each relevant column, this class counts the lines that have each value and adds up their amounts.
 */
final class UnknownValueDetector {
    /** The maximum number of distinct values tracked per column. Further values are counted together. */
    private static final int MAX_VALUES = 40;

    private static final int MAX_QUESTIONS = 10;
    private static final int MAX_BREAKDOWNS = 3;
    private static final int FEW_VALUES = 8;

    private static final Pattern CURRENCY_HEADING = Pattern.compile("\\b(currency|moeda|moneda|divisa|wahrung)\\b");
    private static final Pattern REFUND =
            Pattern.compile("refund|reembols|devol|estorn|chargeback|disput|contesta|\\breturn(s|ed)?\\b");
    private static final Pattern NOT_A_REFUND =
            Pattern.compile("\\b(prazo|policy|politica|ate|until|fees?|taxas?|aceita|permite)\\b");

    private static final Pattern PAYING = Pattern.compile("\\b(pag|pgto|pay|paid|financ)");
    private static final Pattern SHIPPING = Pattern.compile(EntryClassifier.SHIPPING);
    /** The codes of the line errors that the user can resolve by saying what a value means. */
    private static final Set<String> ANSWERABLE = Set.of("unclear-kind", "no-sale", "bad-voided-word", "instalment");

    /** The subject of a column, according to its heading. */
    private enum Topic {
        KINDS,
        STATUSES,
        REFUNDS,
        CURRENCIES,
        /** The payment method or payment status. Only values that mean "not paid yet" matter. */
        PAYMENTS,
        UNKNOWN,
        /** Product names or, in a bank statement, entry types. */
        DESCRIPTIONS,
        /** A column with another role, such as a note. Only values that make a line invalid are tracked. */
        OTHER;

        boolean isTypeOrStatus() {
            return this == KINDS || this == STATUSES;
        }
    }

    /** Statistics of the lines that have one value in a column. Sums are in cents. */
    private static final class ValueStats {
        private final String text;
        private int all;
        private long sum;
        private int counted;
        private long countedSum;
        /** The number of sales that are imported with their full amount. */
        private int whole;
        /** The number of lines that are imported as returns although no text labels them as such. */
        private int unlabelledReturns;

        private int positive;
        private int voided;
        /** The number of lines that are skipped, which include the later refunds of orders. */
        private int skipped;
        /** The number of lines that are invalid because of this value. */
        private int refused;

        private long refusedSum;

        ValueStats(String text) {
            this.text = text;
        }
    }

    private static final class ColumnStats {
        private final int index;
        private final Topic topic;
        private final Map<String, ValueStats> values = new LinkedHashMap<>();
        private boolean hasTooManyValues;
        /** Whether the column holds the descriptions of a bank statement, where each line may have a different text. */
        private boolean isStatement;

        ColumnStats(int index, Topic topic) {
            this.index = index;
            this.topic = topic;
        }
    }

    private final ColumnMapping columns;
    private final CellValueRules meanings;
    private final ShopCurrency currency;
    private final Map<Integer, ColumnStats> tracked = new TreeMap<>();
    /** The values already counted for each order, so that a multi-line order counts once per value. */
    private final HashedTextMap orderValues = new HashedTextMap();

    private int sales;

    UnknownValueDetector(ColumnMapping columns, List<Integer> unknown, CellValueRules meanings, ShopCurrency currency) {
        this.columns = columns;
        this.meanings = meanings;
        this.currency = currency;
        unknown.forEach(index -> trackColumn(index, isAboutRefunds(index) ? Topic.REFUNDS : Topic.UNKNOWN));
        columns.getColumnIndexes(SaleField.STATUS)
                .forEach(index -> trackColumn(index, isAboutRefunds(index) ? Topic.REFUNDS : Topic.STATUSES));
        columns.getColumnIndexes(SaleField.PRODUCT).forEach(index -> trackColumn(index, Topic.DESCRIPTIONS));
        columns.getColumnIndexes(SaleField.PAID).forEach(index -> trackColumn(index, Topic.PAYMENTS));
        columns.getColumnIndexes(SaleField.PAYMENT).forEach(index -> trackColumn(index, Topic.PAYMENTS));
        columns.getColumnIndexes(SaleField.KIND).forEach(index -> trackColumn(index, Topic.KINDS));
        columns.getColumnIndexes(SaleField.CURRENCY).forEach(index -> trackColumn(index, Topic.CURRENCIES));
    }

    private void trackColumn(int index, Topic topic) {
        tracked.put(index, new ColumnStats(index, topic));
    }

    private boolean isAboutRefunds(int index) {
        String name = columns.normalizedHeading(index);
        return (REFUND.matcher(name).find() || name.contains("cancel"))
                && !NOT_A_REFUND.matcher(name).find();
    }

    /**
     * Adds a line to the statistics of each tracked column.
     *
     * @param reason why the line is not imported, or null if the line is imported
     * @param isAdditionalItem whether the line is the second or a later line of an order. In such a line, a status,
     *     type or refund text is counted only if no earlier line of the order had the same text
     */
    void add(AmbiguityDetector.Entry entry, InvalidLineException reason, boolean isAdditionalItem) {
        sales += reason == null ? 1 : 0;
        int cause = reason != null && ANSWERABLE.contains(reason.reason())
                ? findColumnWithValue(reason.value(), entry.cells())
                : -1;
        if (cause >= 0 && !tracked.containsKey(cause)) {
            trackColumn(cause, Topic.OTHER);
        }
        boolean isUnlabelledReturn = entry.counted() < 0 && !isAdditionalItem && !isLabelledReturn(entry);
        for (ColumnStats column : tracked.values()) {
            boolean isOfInterest = switch (column.topic) {
                case OTHER -> false;
                case DESCRIPTIONS -> !column.hasTooManyValues || column.isStatement;
                case UNKNOWN -> !column.hasTooManyValues || column.isStatement || meanings.hasAnswerFor(column.index);
                default -> true;
            };
            if (!isOfInterest && column.index != cause) {
                continue;
            }
            String text = ColumnMapping.cellAt(entry.cells(), column.index);
            boolean isAboutOrder =
                    column.topic.isTypeOrStatus() || column.topic == Topic.REFUNDS || column.index == cause;
            boolean isNew = !isAboutOrder
                    || entry.order() == 0
                    || text.isEmpty()
                    || orderValues.putIfAbsent(entry.order() + "\n" + column.index + "\n" + text, 1) == 0;
            if (isAdditionalItem && !(isAboutOrder && isNew && !text.isEmpty())) {
                continue;
            }
            ValueStats lines = getOrCreateStats(column, text, column.index == cause);
            if (lines != null) {
                lines.all++;
                lines.sum += reason == null ? entry.counted() : entry.written();
                lines.counted += reason == null ? 1 : 0;
                lines.countedSum += entry.counted();
                lines.positive += entry.counted() > 0 ? 1 : 0;
                lines.whole += entry.counted() > 0 && entry.counted() == entry.written() ? 1 : 0;
                lines.unlabelledReturns += isUnlabelledReturn ? 1 : 0;
                lines.voided += reason != null && reason.reason().equals(EntryClassifier.VOIDED) ? 1 : 0;
                lines.skipped += reason != null && reason.reason().equals(EntryClassifier.SKIPPED) ? 1 : 0;
                lines.refused += column.index == cause ? 1 : 0;
                lines.refusedSum += column.index == cause ? entry.written() : 0;
            }
        }
    }

    private int findColumnWithValue(String value, List<String> cells) {
        String wanted = ImportAnswers.toComparisonKey(value);
        for (int i = 0; i < Math.min(cells.size(), columns.header().size()); i++) {
            if (!cells.get(i).isEmpty()
                    && ImportAnswers.toComparisonKey(cells.get(i)).equals(wanted)) {
                return i;
            }
        }
        return -1;
    }

    private boolean isLabelledReturn(AmbiguityDetector.Entry entry) {
        return entry.row().details().original() != null
                || meanings.findMeaning(entry.cells()) != null
                || entry.cells().stream()
                        .anyMatch(cell -> TextNormalizer.beginsWithLetter(cell)
                                && meanings.categorize(cell) == ValueCategory.REVERSAL);
    }

    /**
     * Returns the statistics for a value, creating them if needed. Returns null if the value is new and cannot be
     * tracked, because the column already has too many distinct values.
     *
     * @param isCause whether this value is the reason why its line is not imported
     */
    private ValueStats getOrCreateStats(ColumnStats column, String cell, boolean isCause) {
        String text = TextNormalizer.truncate(cell);
        ValueStats lines = column.values.get(text);
        if (lines != null) {
            return lines;
        }
        ValueCategory category = meanings.categorize(text);
        column.isStatement |= category == ValueCategory.RECEIVED;
        if (column.values.size() >= MAX_VALUES) {
            column.hasTooManyValues = true;
            if (meanings.findMeaning(column.index, text) != null || (category == ValueCategory.RECEIVED && !isCause)) {
                return null;
            }
            if (!isCause && (category == ValueCategory.UNKNOWN || category == ValueCategory.MOVEMENT)) {
                text = ImportAnswers.OTHER_VALUES;
            } else if (column.values.size() >= 2 * MAX_VALUES) {
                return null;
            }
        }
        return column.values.computeIfAbsent(text, ValueStats::new);
    }

    /**
     * Returns the questions about cell values, at most one for each column. Questions that block the import come first.
     */
    List<ImportQuestion> findQuestions() {
        return tracked.values().stream()
                .flatMap(column -> findQuestion(column).stream())
                .sorted((one, other) -> Boolean.compare(other.stops(), one.stops()))
                .limit(MAX_QUESTIONS)
                .toList();
    }

    private Optional<ImportQuestion> findQuestion(ColumnStats column) {
        List<ValueStats> values = column.values.values().stream()
                .filter(lines -> !lines.text.isEmpty())
                .toList();
        if (isCurrencyColumn(column, values)) {
            return findCurrencyQuestion(column, values);
        }
        Predicate<ValueStats> isSuspect = column.topic == Topic.REFUNDS
                ? this::mayBeRefund
                : createUnknownTypeFilter(column, values).or(lines -> isUnpaid(column, lines));
        List<ValueStats> open = values.stream()
                .filter(lines -> meanings.findMeaning(column.index, lines.text) == null)
                .filter(lines -> lines.refused > 0 || isSuspect.test(lines))
                .toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        String label = columns.label(column.index);
        List<ImportQuestion.Choice> choices = new ArrayList<>();
        for (ValueStats lines : column.hasTooManyValues ? open : values) {
            List<Meaning> possible = lines.sum < 0 && lines.positive == 0
                    ? List.of(Meaning.RETURN, Meaning.SKIP)
                    : List.of(Meaning.values());
            String value = ImportAnswers.toDisplayText(lines.text);
            choices.add(toChoice(
                    lines,
                    open.contains(lines)
                            ? possible.stream()
                                    .map(meaning -> meaning.formatAnswer(label, value))
                                    .toList()
                            : List.of()));
        }
        boolean stops = open.stream()
                .anyMatch(lines -> isSuspect.test(lines) && (lines.counted > 0 || column.topic == Topic.REFUNDS));
        return Optional.of(new ImportQuestion(ImportQuestion.Kind.VALUES, label, stops, choices));
    }

    private boolean isUnpaid(ColumnStats column, ValueStats lines) {
        String heading = columns.normalizedHeading(column.index);
        boolean isAboutPayment =
                column.topic.isTypeOrStatus() || PAYING.matcher(heading).find();
        return lines.positive > 0
                && meanings.categorize(lines.text) == ValueCategory.PENDING
                && isAboutPayment
                && !SHIPPING.matcher(heading).find();
    }

    /**
     * Returns the import options, such as skipping all lines with one value, each of which would lower the imported
     * total by exactly {@code cents}.
     */
    List<OptionPreview.Candidate> findAnswersThatSubtract(long cents) {
        List<OptionPreview.Candidate> found = new ArrayList<>();
        for (ColumnStats column : tracked.values()) {
            String label = columns.label(column.index);
            for (ValueStats lines : column.values.values()) {
                String value = ImportAnswers.toDisplayText(lines.text);
                Meaning meaning = lines.countedSum == cents
                        ? Meaning.SKIP
                        : lines.countedSum + Math.abs(lines.sum) == cents
                                ? Meaning.RETURN
                                : lines.countedSum - Math.abs(lines.sum) == cents ? Meaning.SALE : null;
                if (meaning != null && TextNormalizer.beginsWithLetter(value)) {
                    found.add(new OptionPreview.Candidate(label + ": " + value, meaning.formatAnswer(label, value)));
                }
            }
        }
        return found;
    }

    /**
     * Returns whether the user must be asked about a value in a column whose heading mentions refunds. Any meaningful
     * text in such a column may indicate a refund, so the value is doubtful if its lines were imported in full. A word
     * such as "cancelled" is also doubtful if it voided its lines, because it may mean that the refund was cancelled,
     * not the sale.
     */
    private boolean mayBeRefund(ValueStats lines) {
        if (meanings.categorize(lines.text) == ValueCategory.NOTHING) {
            return false;
        }
        return lines.whole > 0
                || (lines.voided > 0
                        && meanings.categorize(lines.text) == ValueCategory.REVERSAL
                        && !REFUND.matcher(TextNormalizer.normalize(lines.text)).find());
    }

    /**
     * Returns a predicate for the values that may be unknown entry types: unrecognized values that share a column with
     * known types, or that occur only with negative amounts.
     */
    private Predicate<ValueStats> createUnknownTypeFilter(ColumnStats column, List<ValueStats> values) {
        boolean isAnswered = meanings.hasAnswerFor(column.index)
                && (column.topic != Topic.DESCRIPTIONS
                        || values.stream().anyMatch(lines -> ValueCategory.isEntryType(lines.text)));
        boolean isTypeOrStatus = column.topic.isTypeOrStatus();
        boolean mayBeKinds = (column.topic == Topic.UNKNOWN || column.topic == Topic.DESCRIPTIONS)
                && !column.hasTooManyValues
                && values.stream().noneMatch(lines -> TextNormalizer.hasDigit(lines.text, '0'));
        if (!isTypeOrStatus && !mayBeKinds && !column.isStatement && !(isAnswered && column.topic == Topic.UNKNOWN)) {
            return lines -> false;
        }
        boolean hasSales = containsCategory(values, ValueCategory.SALE);
        boolean hasPayments = !hasSales && !column.isStatement && containsCategory(values, ValueCategory.PAYMENT);
        boolean hasKinds = isTypeOrStatus
                ? containsCategory(
                        values,
                        ValueCategory.SALE,
                        ValueCategory.REVERSAL,
                        ValueCategory.OTHER_ENTRY,
                        ValueCategory.SALE_OR_EXPENSE,
                        ValueCategory.PROGRESS,
                        ValueCategory.PENDING)
                : values.stream().anyMatch(lines -> ValueCategory.isEntryType(lines.text));
        boolean hasKnown = hasKinds || column.isStatement;
        boolean showsSign = column.topic == Topic.KINDS
                || (column.topic != Topic.DESCRIPTIONS && !hasPayments && correlatesWithSign(column.values.values()));
        boolean hasNegativeKind = showsSign && values.stream().anyMatch(lines -> occursOnlyWithNegativeAmounts(lines));
        return lines -> {
            boolean isNegative = showsSign && occursOnlyWithNegativeAmounts(lines);
            if (lines.voided > 0 && lines.voided + lines.skipped == lines.all) {
                return false;
            }
            return switch (meanings.categorize(lines.text)) {
                case NOTHING, SALE, PROGRESS, PENDING, PAYMENT -> false;
                case RECEIVED -> hasSales && hasKinds;
                // The values of the next categories are known words, but EntryClassifier does not act on them in every
                // column, so their lines may still have been imported as sales.
                case REVERSAL -> hasKnown && lines.whole > 0;
                case OTHER_ENTRY -> lines.counted > 0 && (hasKnown || isNegative || isAnswered);
                case SALE_OR_EXPENSE -> isNegative || (hasSales && column.topic != Topic.STATUSES);
                case MOVEMENT ->
                    isNegative
                            || isAnswered
                            || (!hasPayments && (hasKnown || hasNegativeKind || column.topic == Topic.KINDS));
                case UNKNOWN -> hasNegativeKind || isAnswered || (hasKnown && !hasPayments);
            };
        };
    }

    private boolean containsCategory(List<ValueStats> values, ValueCategory... categories) {
        return values.stream().anyMatch(lines -> List.of(categories).contains(meanings.categorize(lines.text)));
    }

    private boolean occursOnlyWithNegativeAmounts(ValueStats lines) {
        ValueCategory category = meanings.categorize(lines.text);
        return lines.unlabelledReturns > 0
                && lines.positive == 0
                && (category == ValueCategory.UNKNOWN
                        || category == ValueCategory.MOVEMENT
                        || category == ValueCategory.OTHER_ENTRY
                        || category == ValueCategory.SALE_OR_EXPENSE);
    }

    /**
     * Returns whether a column's value predicts the sign of the amount, that is, whether no value occurs with both
     * positive and negative amounts. At least one value must also occur with several positive amounts, because the
     * first condition is trivially true if every line has a different value.
     */
    private static boolean correlatesWithSign(Collection<ValueStats> values) {
        return values.stream().noneMatch(lines -> lines.positive > 0 && lines.positive < lines.counted)
                && values.stream().anyMatch(lines -> lines.positive > 1 && !lines.text.isEmpty());
    }

    private boolean isCurrencyColumn(ColumnStats column, List<ValueStats> values) {
        if (column.topic != Topic.UNKNOWN || columns.hasField(SaleField.CURRENCY) || values.isEmpty()) {
            return column.topic == Topic.CURRENCIES;
        }
        return CURRENCY_HEADING.matcher(columns.normalizedHeading(column.index)).find()
                || (values.stream().allMatch(lines -> lines.text.length() <= 3)
                        && values.stream().anyMatch(lines -> ShopCurrency.isName(lines.text)));
    }

    private Optional<ImportQuestion> findCurrencyQuestion(ColumnStats column, List<ValueStats> values) {
        String label = columns.label(column.index);
        List<ImportQuestion.Choice> choices = new ArrayList<>();
        boolean isOpen = false;
        boolean stops = sales == 0;
        for (ValueStats lines : values) {
            boolean isOther =
                    currency.isOther(lines.text) && meanings.findMeaning(column.index, lines.text) != Meaning.SKIP;
            List<String> answers = new ArrayList<>();
            if (isOther) {
                answers.add(Meaning.SKIP.formatAnswer(label, ImportAnswers.toDisplayText(lines.text)));
            }
            if (isOther && column.topic != Topic.CURRENCIES) {
                answers.add(ImportAnswers.formatColumnRoleAnswer(null, label)); // it may not be about the amounts
            }
            choices.add(toChoice(lines, answers));
            isOpen |= isOther;
            stops |= isOther && lines.counted > 0;
        }
        return isOpen
                ? Optional.of(new ImportQuestion(ImportQuestion.Kind.CURRENCY, label, stops, choices))
                : Optional.empty();
    }

    /**
     * Creates the choice that shows one value in a question to the user. Its line count and total normally cover only
     * the lines that the user's answer would affect: the imported lines, and the lines rejected because of this value.
     * If there are no such lines, they cover all lines with the value.
     */
    private static ImportQuestion.Choice toChoice(ValueStats lines, List<String> answers) {
        int open = lines.counted + lines.refused;
        return open > 0
                ? new ImportQuestion.Choice(
                        ImportAnswers.toDisplayText(lines.text),
                        open,
                        AmountParser.fromCents(lines.countedSum + lines.refusedSum),
                        answers)
                : new ImportQuestion.Choice(
                        ImportAnswers.toDisplayText(lines.text), lines.all, AmountParser.fromCents(lines.sum), answers);
    }

    /**
     * Returns the totals by value for columns that have only a few distinct values, some of them unrecognized. The list
     * is limited to {@link #MAX_BREAKDOWNS} columns.
     */
    List<ColumnBreakdown> buildBreakdowns() {
        List<ColumnBreakdown> found = new ArrayList<>();
        for (ColumnStats column : tracked.values()) {
            List<ValueStats> values = column.values.values().stream()
                    .filter(lines -> lines.counted > 0)
                    .toList();
            boolean isFew = values.size() > 1 && values.size() <= FEW_VALUES && !column.hasTooManyValues;
            boolean hasWords =
                    values.stream().allMatch(lines -> lines.text.isEmpty() || Character.isLetter(lines.text.charAt(0)));
            boolean isUnknown = (column.topic == Topic.UNKNOWN
                            && columns.importedFieldAt(column.index).isEmpty())
                    || (column.topic.isTypeOrStatus() && containsCategory(values, ValueCategory.UNKNOWN));
            if (isFew && hasWords && isUnknown && found.size() < MAX_BREAKDOWNS) {
                List<ImportQuestion.Choice> sums = values.stream()
                        .map(lines -> new ImportQuestion.Choice(
                                ImportAnswers.toDisplayText(lines.text),
                                lines.counted,
                                AmountParser.fromCents(lines.countedSum),
                                List.of()))
                        .toList();
                found.add(new ColumnBreakdown(columns.label(column.index), sums));
            }
        }
        return found;
    }
}

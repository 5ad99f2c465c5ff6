package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Answers.Meaning;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Money;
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

/** Counts the lines by the values of their columns, and finds the values whose lines may be no sales. */
final class ValueSurvey {
    /** Codes that show a column of currencies. Others are also words, or codes of goods. */
    static final String COMMON_CURRENCIES = "brl|usd|eur|gbp|ars|mxn|clp|cop|uyu|pyg|cad|aud|jpy|chf|cny";

    /** Further values of a column are counted together. */
    private static final int MAX_VALUES = 40;

    private static final int MAX_DOUBTS = 10;
    private static final int MAX_BREAKDOWNS = 3;
    private static final int FEW_VALUES = 8;

    private static final Pattern CURRENCY = Pattern.compile(COMMON_CURRENCIES + "|us\\$|[€£]");
    private static final Pattern CURRENCY_HEADING = Pattern.compile("\\b(currency|moeda|moneda|divisa|wahrung)\\b");
    private static final Pattern REFUND =
            Pattern.compile("refund|reembols|devol|estorn|chargeback|disput|contesta|\\breturn(s|ed)?\\b");
    private static final Pattern NO_REFUND =
            Pattern.compile("\\b(prazo|policy|politica|ate|until|fees?|taxas?|aceita|permite)\\b");

    private static final Pattern PAYING = Pattern.compile("\\b(pag|pgto|pay|paid|financ)");
    private static final Pattern SHIPPING = Pattern.compile(EntryKinds.SHIPPING);
    /** The reasons of bad lines that a meaning for a value resolves. */
    private static final Set<String> ANSWERABLE = Set.of("unclear-kind", "no-sale", "bad-voided-word", "instalment");

    /** What a column is about, by its heading. */
    private enum Topic {
        KINDS,
        STATUSES,
        REFUNDS,
        CURRENCIES,
        /** The way or the fact of payment, of which only a value that says "not yet" matters. */
        PAYMENTS,
        UNKNOWN,
        /** Names of goods, or, in a statement of an account, kinds of entries. */
        DESCRIPTIONS,
        /** A column with another role, such as a note, of which only values in bad lines are counted. */
        OTHER;

        boolean isNamed() {
            return this == KINDS || this == STATUSES;
        }
    }

    /** The lines with one value; sums are in cents. */
    private static final class Lines {
        private final String text;
        private int all;
        private long sum;
        private int counted;
        private long countedSum;
        /** Sales that count with their whole amount. */
        private int whole;
        /** Lines that count as returns, though no word says that they are. */
        private int bareNegative;

        private int positive;
        private int voided;
        /** Bad lines that name this value as their cause. */
        private int refused;

        private long refusedSum;

        Lines(String text) {
            this.text = text;
        }
    }

    private static final class Column {
        private final int index;
        private final Topic topic;
        private final Map<String, Lines> values = new LinkedHashMap<>();
        private boolean hasMany;
        /** Whether it describes the entries of a bank account, each of which may have a text of its own. */
        private boolean isStatement;

        Column(int index, Topic topic) {
            this.index = index;
            this.topic = topic;
        }
    }

    private final Columns columns;
    private final ValueAnswers meanings;
    private final String currency;
    private final Map<Integer, Column> surveyed = new TreeMap<>();
    /** The values that each order has been counted for. */
    private final HashTable orderValues = new HashTable();

    private int sales;

    ValueSurvey(Columns columns, List<Integer> unknown, ValueAnswers meanings, String currency) {
        this.columns = columns;
        this.meanings = meanings;
        this.currency = currency;
        unknown.forEach(index -> survey(index, isAboutRefunds(index) ? Topic.REFUNDS : Topic.UNKNOWN));
        columns.indexes(Field.STATUS)
                .forEach(index -> survey(index, isAboutRefunds(index) ? Topic.REFUNDS : Topic.STATUSES));
        columns.indexes(Field.PRODUCT).forEach(index -> survey(index, Topic.DESCRIPTIONS));
        columns.indexes(Field.PAID).forEach(index -> survey(index, Topic.PAYMENTS));
        columns.indexes(Field.PAYMENT).forEach(index -> survey(index, Topic.PAYMENTS));
        columns.indexes(Field.KIND).forEach(index -> survey(index, Topic.KINDS));
        columns.indexes(Field.CURRENCY).forEach(index -> survey(index, Topic.CURRENCIES));
    }

    private void survey(int index, Topic topic) {
        surveyed.put(index, new Column(index, topic));
    }

    private boolean isAboutRefunds(int index) {
        String name = columns.name(index);
        return (REFUND.matcher(name).find() || name.contains("cancel"))
                && !NO_REFUND.matcher(name).find();
    }

    /**
     * @param reason why the line does not count; null if it does
     * @param isFurther whether it is a further line of an order, of which only new statuses, kinds and remarks on refunds count
     */
    void add(Survey.Entry entry, InvalidLine reason, boolean isFurther) {
        sales += reason == null ? 1 : 0;
        int cause =
                reason != null && ANSWERABLE.contains(reason.reason()) ? columnOf(reason.value(), entry.cells()) : -1;
        if (cause >= 0 && !surveyed.containsKey(cause)) {
            survey(cause, Topic.OTHER);
        }
        boolean isBare = entry.counted() < 0 && !isFurther && !isExplained(entry);
        for (Column column : surveyed.values()) {
            boolean isOfInterest =
                    switch (column.topic) {
                        case OTHER -> false;
                        case DESCRIPTIONS -> !column.hasMany || column.isStatement;
                        case UNKNOWN -> !column.hasMany || column.isStatement || meanings.covers(column.index);
                        default -> true;
                    };
            if (!isOfInterest && column.index != cause) {
                continue;
            }
            String text = Columns.cell(entry.cells(), column.index);
            boolean isAboutOrder = column.topic.isNamed() || column.topic == Topic.REFUNDS || column.index == cause;
            boolean isNew = !isAboutOrder
                    || entry.order() == 0
                    || text.isEmpty()
                    || orderValues.putIfAbsent(entry.order() + "\n" + column.index + "\n" + text, 1) == 0;
            if (isFurther && !(isAboutOrder && isNew && !text.isEmpty())) {
                continue;
            }
            Lines lines = lines(column, text, column.index == cause);
            if (lines != null) {
                lines.all++;
                lines.sum += reason == null ? entry.counted() : entry.written();
                lines.counted += reason == null ? 1 : 0;
                lines.countedSum += entry.counted();
                lines.positive += entry.counted() > 0 ? 1 : 0;
                lines.whole += entry.counted() > 0 && entry.counted() == entry.written() ? 1 : 0;
                lines.bareNegative += isBare ? 1 : 0;
                lines.voided += reason != null && reason.reason().equals(EntryKinds.VOIDED) ? 1 : 0;
                lines.refused += column.index == cause ? 1 : 0;
                lines.refusedSum += column.index == cause ? entry.written() : 0;
            }
        }
    }

    private int columnOf(String value, List<String> cells) {
        String wanted = Answers.key(value);
        for (int i = 0; i < Math.min(cells.size(), columns.header().size()); i++) {
            if (!cells.get(i).isEmpty() && Answers.key(cells.get(i)).equals(wanted)) {
                return i;
            }
        }
        return -1;
    }

    private boolean isExplained(Survey.Entry entry) {
        return entry.row().details().original() != null
                || meanings.meaning(entry.cells()) != null
                || entry.cells().stream()
                        .anyMatch(cell ->
                                TextNormalizer.beginsWithLetter(cell) && meanings.sense(cell) == ValueCategory.BACK);
    }

    /** Returns the counts of a value; null for one that is not worth the room. */
    private Lines lines(Column column, String cell, boolean isCause) {
        String text = TextNormalizer.beginning(cell);
        Lines lines = column.values.get(text);
        if (lines != null) {
            return lines;
        }
        ValueCategory sense = meanings.sense(text);
        column.isStatement |= sense == ValueCategory.RECEIVED;
        if (column.values.size() >= MAX_VALUES) {
            column.hasMany = true;
            if (meanings.meaning(column.index, text) != null || (sense == ValueCategory.RECEIVED && !isCause)) {
                return null;
            }
            if (!isCause && (sense == ValueCategory.UNKNOWN || sense == ValueCategory.MOVEMENT)) {
                text = Answers.OTHER_VALUES;
            } else if (column.values.size() >= 2 * MAX_VALUES) {
                return null;
            }
        }
        return column.values.computeIfAbsent(text, Lines::new);
    }

    List<Doubt> doubts() {
        return surveyed.values().stream()
                .flatMap(column -> doubt(column).stream())
                .sorted((one, other) -> Boolean.compare(other.stops(), one.stops()))
                .limit(MAX_DOUBTS)
                .toList();
    }

    private Optional<Doubt> doubt(Column column) {
        List<Lines> values = column.values.values().stream()
                .filter(lines -> !lines.text.isEmpty())
                .toList();
        if (hasCurrencies(column, values)) {
            return currencyDoubt(column, values);
        }
        Predicate<Lines> isSuspect = column.topic == Topic.REFUNDS
                ? this::mayBeRefund
                : unknownKinds(column, values).or(lines -> isUnpaid(column, lines));
        List<Lines> open = values.stream()
                .filter(lines -> meanings.meaning(column.index, lines.text) == null)
                .filter(lines -> lines.refused > 0 || isSuspect.test(lines))
                .toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        String label = columns.label(column.index);
        List<Doubt.Choice> choices = new ArrayList<>();
        for (Lines lines : column.hasMany ? open : values) {
            List<Meaning> possible = lines.sum < 0 && lines.positive == 0
                    ? List.of(Meaning.RETURN, Meaning.SKIP)
                    : List.of(Meaning.values());
            String value = Answers.shown(lines.text);
            choices.add(choice(
                    lines,
                    open.contains(lines)
                            ? possible.stream()
                                    .map(meaning -> meaning.answer(label, value))
                                    .toList()
                            : List.of()));
        }
        boolean stops = open.stream()
                .anyMatch(lines -> isSuspect.test(lines) && (lines.counted > 0 || column.topic == Topic.REFUNDS));
        return Optional.of(new Doubt(Doubt.Kind.VALUES, label, stops, choices));
    }

    private boolean isUnpaid(Column column, Lines lines) {
        String heading = columns.name(column.index);
        boolean isAboutPayment =
                column.topic.isNamed() || PAYING.matcher(heading).find();
        return lines.positive > 0
                && meanings.sense(lines.text) == ValueCategory.PENDING
                && isAboutPayment
                && !SHIPPING.matcher(heading).find();
    }

    /** Returns the answers about single values that would lower the sum by this many cents, if nothing else changes. */
    List<AnswerTrials.Candidate> answersThatRemove(long cents) {
        List<AnswerTrials.Candidate> found = new ArrayList<>();
        for (Column column : surveyed.values()) {
            String label = columns.label(column.index);
            for (Lines lines : column.values.values()) {
                String value = Answers.shown(lines.text);
                Meaning meaning = lines.countedSum == cents
                        ? Meaning.SKIP
                        : lines.countedSum + Math.abs(lines.sum) == cents
                                ? Meaning.RETURN
                                : lines.countedSum - Math.abs(lines.sum) == cents ? Meaning.SALE : null;
                if (meaning != null && TextNormalizer.beginsWithLetter(value)) {
                    found.add(new AnswerTrials.Candidate(label + ": " + value, meaning.answer(label, value)));
                }
            }
        }
        return found;
    }

    /** In a column about refunds, any text may mean one, and "cancelled" may mean that there was none. */
    private boolean mayBeRefund(Lines lines) {
        if (meanings.sense(lines.text) == ValueCategory.NOTHING) {
            return false;
        }
        return lines.whole > 0
                || (lines.voided > 0
                        && meanings.sense(lines.text) == ValueCategory.BACK
                        && !REFUND.matcher(TextNormalizer.normalize(lines.text)).find());
    }

    /** Returns the test for values that stand beside known kinds of entries, or go with the sign, and are not known themselves. */
    private Predicate<Lines> unknownKinds(Column column, List<Lines> values) {
        boolean isAnswered = meanings.covers(column.index)
                && (column.topic != Topic.DESCRIPTIONS
                        || values.stream().anyMatch(lines -> ValueCategory.isKindOfEntry(lines.text)));
        boolean isNamed = column.topic.isNamed();
        boolean mayBeKinds = (column.topic == Topic.UNKNOWN || column.topic == Topic.DESCRIPTIONS)
                && !column.hasMany
                && values.stream().noneMatch(lines -> TextNormalizer.hasDigit(lines.text, '0'));
        if (!isNamed && !mayBeKinds && !column.isStatement && !(isAnswered && column.topic == Topic.UNKNOWN)) {
            return lines -> false;
        }
        boolean hasSales = any(values, ValueCategory.SALE);
        boolean hasPayments = !hasSales && !column.isStatement && any(values, ValueCategory.PAYMENT);
        boolean hasKinds = isNamed
                ? any(
                        values,
                        ValueCategory.SALE,
                        ValueCategory.BACK,
                        ValueCategory.OTHER_ENTRY,
                        ValueCategory.SALE_OR_EXPENSE,
                        ValueCategory.PROGRESS,
                        ValueCategory.PENDING)
                : values.stream().anyMatch(lines -> ValueCategory.isKindOfEntry(lines.text));
        boolean hasKnown = hasKinds || column.isStatement;
        boolean showsSign = column.topic == Topic.KINDS
                || (column.topic != Topic.DESCRIPTIONS && !hasPayments && goesWithSign(column.values.values()));
        boolean hasNegativeKind = showsSign && values.stream().anyMatch(lines -> isNegativeKind(lines));
        return lines -> {
            boolean isNegative = showsSign && isNegativeKind(lines);
            if (lines.voided == lines.all) {
                return false;
            }
            return switch (meanings.sense(lines.text)) {
                case NOTHING, SALE, PROGRESS, PENDING, PAYMENT -> false;
                case RECEIVED -> hasSales && hasKinds;
                // known words, which the lists do not apply to every column
                case BACK -> hasKnown && lines.whole > 0;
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

    private boolean any(List<Lines> values, ValueCategory... senses) {
        return values.stream().anyMatch(lines -> List.of(senses).contains(meanings.sense(lines.text)));
    }

    private boolean isNegativeKind(Lines lines) {
        ValueCategory sense = meanings.sense(lines.text);
        return lines.bareNegative > 0
                && lines.positive == 0
                && (sense == ValueCategory.UNKNOWN
                        || sense == ValueCategory.MOVEMENT
                        || sense == ValueCategory.OTHER_ENTRY
                        || sense == ValueCategory.SALE_OR_EXPENSE);
    }

    /** Whether no value has both signs. That says nothing if each line has a value of its own. */
    private static boolean goesWithSign(Collection<Lines> values) {
        return values.stream().noneMatch(lines -> lines.positive > 0 && lines.positive < lines.counted)
                && values.stream().anyMatch(lines -> lines.positive > 1 && !lines.text.isEmpty());
    }

    private boolean hasCurrencies(Column column, List<Lines> values) {
        if (column.topic != Topic.UNKNOWN || columns.has(Field.CURRENCY) || values.isEmpty()) {
            return column.topic == Topic.CURRENCIES;
        }
        return CURRENCY_HEADING.matcher(columns.name(column.index)).find()
                || (values.stream().allMatch(lines -> lines.text.length() <= 3)
                        && values.stream().anyMatch(lines -> CURRENCY.matcher(TextNormalizer.normalize(lines.text))
                                .matches()));
    }

    private Optional<Doubt> currencyDoubt(Column column, List<Lines> values) {
        String label = columns.label(column.index);
        List<Doubt.Choice> choices = new ArrayList<>();
        boolean isOpen = false;
        boolean stops = sales == 0;
        for (Lines lines : values) {
            String code = Money.currency(lines.text);
            boolean isOther =
                    !code.isEmpty() && !code.equals(currency) && meanings.meaning(column.index, lines.text) == null;
            String value = Answers.shown(lines.text);
            choices.add(choice(
                    lines,
                    isOther
                            ? List.of(
                                    Meaning.SKIP.answer(label, value), "currency=" + value, Answers.column(null, label))
                            : List.of()));
            isOpen |= isOther;
            stops |= isOther && lines.counted > 0;
        }
        return isOpen ? Optional.of(new Doubt(Doubt.Kind.CURRENCY, label, stops, choices)) : Optional.empty();
    }

    /** Lines that are left out for another reason are no part of what an answer decides. */
    private static Doubt.Choice choice(Lines lines, List<String> answers) {
        int open = lines.counted + lines.refused;
        return open > 0
                ? new Doubt.Choice(
                        Answers.shown(lines.text), open, Survey.amount(lines.countedSum + lines.refusedSum), answers)
                : new Doubt.Choice(Answers.shown(lines.text), lines.all, Survey.amount(lines.sum), answers);
    }

    /** Returns the sums of the sales by value, for the first columns of few values that are not all known. */
    List<SalesFile.Breakdown> breakdowns() {
        List<SalesFile.Breakdown> found = new ArrayList<>();
        for (Column column : surveyed.values()) {
            List<Lines> values = column.values.values().stream()
                    .filter(lines -> lines.counted > 0)
                    .toList();
            boolean isFew = values.size() > 1 && values.size() <= FEW_VALUES && !column.hasMany;
            boolean hasWords =
                    values.stream().allMatch(lines -> lines.text.isEmpty() || Character.isLetter(lines.text.charAt(0)));
            boolean isUnknown =
                    column.topic == Topic.UNKNOWN || (column.topic.isNamed() && any(values, ValueCategory.UNKNOWN));
            if (isFew && hasWords && isUnknown && found.size() < MAX_BREAKDOWNS) {
                List<Doubt.Choice> sums = values.stream()
                        .map(lines -> new Doubt.Choice(
                                Answers.shown(lines.text), lines.counted, Survey.amount(lines.countedSum), List.of()))
                        .toList();
                found.add(new SalesFile.Breakdown(columns.label(column.index), sums));
            }
        }
        return found;
    }
}

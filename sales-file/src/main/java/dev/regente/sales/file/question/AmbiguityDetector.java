package dev.regente.sales.file.question;

import dev.regente.sales.file.model.ColumnBreakdown;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.parse.CellValueRules;
import dev.regente.sales.file.parse.InvalidLineException;
import dev.regente.sales.file.parse.OrderLineMerger;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.ShopCurrency;
import dev.regente.sales.table.Table;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the ambiguities in a file that could make its imported total wrong, and turns them into {@link ImportQuestion}s
 * for the user. There is one detector for each kind of ambiguity, and this class passes every line to all of them. It
 * stores counts and hashes, not the lines themselves.
 */
public final class AmbiguityDetector {
    /** The maximum number of columns to examine. */
    private static final int MAX_COLUMNS = 300;

    private static final int MAX_STORES = 10;

    /**
     * A line of the file and the result of parsing it.
     *
     * @param cells the texts of the line's cells
     * @param written the amount in cents as written in the file; 0 if there is none
     * @param row the resulting sale, or null if the line is not imported
     * @param counted the amount in cents that the import counts for this line, which is negative for a return
     * @param groupKey a text that combines the line's store, till and date, as returned by
     *     {@code SaleParser.buildGroupKeyForQuestions}
     * @param order the line number at which this line's order begins; 0 if the line belongs to no order
     */
    public record Entry(List<String> cells, long written, SaleRow row, long counted, String groupKey, int order) {}

    private final ColumnMapping columns;
    private final ImportAnswers answers;
    private final ZoneId zone;
    private final ShopCurrency currency;
    private final AmountColumnDetector amounts;
    private final UnknownValueDetector values;
    private final OrderTotalDetector orders;
    private final ClosingLineDetector closings;
    private final UnpaidOrderDetector payments;
    private final AmountParser.Decimals decimals;
    /** The store that is used for lines that do not name a store, or null if the user gave no default store. */
    private final String store;

    private final Map<String, ImportQuestion.Choice> unknownStores = new LinkedHashMap<>();
    private String statedCurrency;
    private boolean hasUndatedSales;
    private int sales;
    private long cents;

    public AmbiguityDetector(
            ColumnMapping columns, ImportOptions options, CellValueRules meanings, AmountParser.Decimals decimals) {
        this.columns = columns;
        answers = options.answers();
        currency = ShopCurrency.of(options.currency());
        zone = options.zone();
        store = options.store();
        this.decimals = decimals;
        List<Integer> unknown = columns.unknownColumns().stream()
                .filter(index -> index < MAX_COLUMNS && !columns.isRenamed(index))
                .toList();
        amounts = new AmountColumnDetector(columns, unknown, decimals);
        values = new UnknownValueDetector(columns, unknown, meanings, currency);
        orders = new OrderTotalDetector(columns, unknown, decimals);
        closings = new ClosingLineDetector(columns, unknown, meanings);
        payments = new UnpaidOrderDetector(columns, meanings);
        for (SaleField field : List.of(SaleField.REFUNDED, SaleField.AMOUNT)) {
            for (int index : columns.getColumnIndexes(field)) {
                currency.findOther(columns.header().get(index)).ifPresent(other -> statedCurrency = other);
            }
        }
    }

    /** Examines a line above the column headings, which may state the currency, as in "All amounts in USD". */
    public void addTitle(String text) {
        if (!columns.hasField(SaleField.CURRENCY)) {
            currency.findOtherInTitle(text).ifPresent(other -> statedCurrency = other);
        }
    }

    /** Returns another currency than the shop's that a title or the heading of the amounts or refunds names. */
    public Optional<String> findOtherCurrency() {
        return Optional.ofNullable(statedCurrency);
    }

    /** Returns the questions that no guess may answer: those about lines in another currency. */
    public List<ImportQuestion> findCurrencyQuestions() {
        return values.findQuestions().stream()
                .filter(question -> question.kind() == ImportQuestion.Kind.CURRENCY && question.stops())
                .toList();
    }

    /** Adds a line that is imported as a sale. */
    public void addSale(Table.Line line, String groupKey, boolean beginsOrder, SaleRow row) {
        long counted = AmountParser.toCents(new BigDecimal(row.amount()));
        Entry entry = new Entry(
                line.cells(), parseWrittenCents(line.cells()), row, counted, groupKey, beginsOrder ? line.number() : 0);
        sales++;
        hasUndatedSales |= row.date() == null;
        cents += counted;
        amounts.add(entry);
        closings.add(entry);
        payments.add(entry);
        values.add(entry, null, false);
        orders.add(entry, true);
    }

    /** Adds a line that is not imported, with the reason. */
    public void addExcludedLine(Table.Line line, String groupKey, boolean beginsOrder, InvalidLineException reason) {
        Entry entry = new Entry(
                line.cells(), parseWrittenCents(line.cells()), null, 0, groupKey, beginsOrder ? line.number() : 0);
        values.add(entry, reason, false);
        if (OrderLineMerger.REFUND_REASONS.contains(reason.reason())) {
            orders.add(entry, true);
        }
        String name = ImportAnswers.toDisplayText(columns.cellText(SaleField.STORE, line.cells()));
        if (reason.reason().equals("unknown-store") || reason.reason().equals("ambiguous-store")) {
            addUnknownStore(name, AmountParser.fromCents(entry.written()));
        }
    }

    private void addUnknownStore(String name, BigDecimal amount) {
        if (!name.isEmpty() && (unknownStores.size() < MAX_STORES || unknownStores.containsKey(name))) {
            unknownStores.merge(
                    name,
                    new ImportQuestion.Choice(name, 1, amount, List.of()),
                    (old, one) -> new ImportQuestion.Choice(
                            name, old.lines() + 1, old.sum().add(amount), List.of()));
        }
    }

    /**
     * Adds the second or a later line of an order that has several lines.
     *
     * @param first the line number at which the order begins
     * @param remaining the order's total minus its refunds, in cents. Null means that nothing was refunded. Zero and
     *     negative values are no amounts but constants of {@link OrderLineMerger}: the order is voided, it is skipped,
     *     or an unknown part of it was refunded
     * @param cause the error in this line that makes the amount of its order unknown, or null
     */
    public void addAdditionalItem(Table.Line line, int first, Long remaining, InvalidLineException cause) {
        long written = parseWrittenCents(line.cells());
        if (remaining == null || remaining > 0 || cause != null) {
            long counted = cause != null ? 0 : remaining == null ? written : remaining;
            values.add(new Entry(line.cells(), written, null, counted, "", first), cause, true);
        }
    }

    /**
     * Adds a line that was rejected because it has the same amount as an earlier line of its order. Such an amount may
     * be the price of one item, or the total of the whole order repeated on each line.
     */
    public void addLineWithRepeatedTotal(Table.Line line, String groupKey) {
        orders.add(new Entry(line.cells(), parseWrittenCents(line.cells()), null, 0, groupKey, 0), false);
    }

    /** Frees the memory that only further lines would need. */
    public void finishLines() {
        orders.finishLines();
    }

    private long parseWrittenCents(List<String> cells) {
        return AmountParser.toCents(columns.parseAmount(cells, decimals).orElse(BigDecimal.ZERO));
    }

    public AmountColumnDetector amountDetector() {
        return amounts;
    }

    /** Returns the sum of the sales. */
    public BigDecimal total() {
        return AmountParser.fromCents(cents);
    }

    boolean hasSales() {
        return sales > 0;
    }

    /** Returns the label of the order number column under whose numbers the amounts repeat, unless the user has answered that. */
    Optional<String> findOrderColumnWithRepeats() {
        return answers.hasOrderAnswer() ? Optional.empty() : orders.findColumnWithRepeats();
    }

    /**
     * Returns all questions about the file. Call it after the last line has been added.
     *
     * @param isAmountGiven whether the user has chosen the amount column
     */
    public List<ImportQuestion> findQuestions(OptionPreview preview, boolean isAmountGiven) throws IOException {
        List<ImportQuestion> found = new ArrayList<>();
        if (!isAmountGiven) {
            amounts.findQuestion(
                            preview,
                            answers.hasOrderAnswer()
                                    || orders.findColumnWithRepeats().isPresent())
                    .ifPresent(found::add);
        }
        found.addAll(values.findQuestions());
        for (Optional<ImportQuestion> question :
                List.of(closings.finishDaysAndFindQuestion(sales, cents, preview), payments.findQuestion())) {
            question.filter(one -> found.stream()
                            .noneMatch(asked -> asked.stops() && asked.column().equals(one.column())))
                    .ifPresent(found::add);
        }
        if (!answers.hasOrderAnswer()) {
            orders.findQuestion(amounts.hasOtherMoneyColumns(), preview).ifPresent(found::add);
        }
        findStoreQuestion(preview).ifPresent(found::add);
        if (hasUndatedSales && !answers.allowsToday()) {
            ImportQuestion.Choice all = new ImportQuestion.Choice(
                    LocalDate.now(zone).toString(), sales, total(), List.of(ImportAnswers.TODAY));
            found.add(new ImportQuestion(ImportQuestion.Kind.DATE, "", true, List.of(all)));
        }
        return found;
    }

    /**
     * Returns a question about store names that the servers do not know. If there is a default store, the question
     * offers to map each name to that store, and shows the sales that the mapping would add.
     */
    Optional<ImportQuestion> findStoreQuestion(OptionPreview preview) throws IOException {
        List<ImportQuestion.Choice> choices = new ArrayList<>();
        for (ImportQuestion.Choice lines : unknownStores.values()) {
            var answer = new OptionPreview.Candidate(lines.text(), "store-name=" + lines.text() + "=" + store);
            List<ImportQuestion.Choice> after = store == null ? List.of() : preview.previewAnswers(List.of(answer));
            choices.add(after.stream()
                    .filter(all -> all.lines() > sales)
                    .map(all -> answer.toChoice(all.lines() - sales, all.sum().subtract(total())))
                    .findFirst()
                    .orElse(lines));
        }
        return choices.isEmpty()
                ? Optional.empty()
                : Optional.of(new ImportQuestion(
                        ImportQuestion.Kind.STORE,
                        columns.label(columns.getFirstColumnIndex(SaleField.STORE)),
                        false,
                        choices));
    }

    /**
     * Returns possible causes of a total that differs from the expected one: import options that would give the
     * expected total, and unused columns whose sum equals the difference.
     */
    public List<ImportQuestion.Choice> explainDifference(BigDecimal expected, OptionPreview preview)
            throws IOException {
        long excess = cents - AmountParser.toCents(expected);
        List<ImportQuestion.Choice> found =
                new ArrayList<>(preview.previewAnswers(values.findAnswersThatSubtract(excess)));
        found.addAll(preview.previewAnswers(orders.listCandidateAnswers()));
        found.addAll(preview.previewAnswers(amounts.listAllCandidates(preview)));
        found.removeIf(choice -> choice.sum().compareTo(expected) != 0);
        amounts.findUnusedColumns().stream()
                .filter(column -> Math.abs(AmountParser.toCents(column.sum())) == Math.abs(excess))
                .forEach(found::add);
        return found;
    }

    /** Returns, for a few columns that the import does not understand, the total of the sales for each cell value. */
    public List<ColumnBreakdown> buildBreakdowns() {
        return values.buildBreakdowns();
    }
}

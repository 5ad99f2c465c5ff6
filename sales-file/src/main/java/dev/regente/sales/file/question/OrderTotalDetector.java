package dev.regente.sales.file.question;

import dev.regente.sales.file.parse.LateRefundMatcher;
import dev.regente.sales.file.parse.OrderColumnFinder;
import dev.regente.sales.file.text.HashedTextMap;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.TextNormalizer;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Detects lines that have the same order number and the same amount. Such an amount may be the total of the whole
 * order, repeated on the line of each item. The import would then count that total several times.
 */
final class OrderTotalDetector {
    /**
     * The maximum number of columns with an order number heading for which the amounts of all orders are remembered.
     * Each such column needs memory for one hash per order.
     */
    private static final int MAX_NAMED_COLUMNS = 2;

    /**
     * Two items of an order sometimes have the same amount by chance. Repeated amounts therefore count as evidence of
     * order totals only if they are more than this many times as frequent as differing amounts within an order.
     */
    private static final int REPEATS_PER_DIFFERENCE = 4;

    private static final Pattern NOT_AN_ORDER_HEADING = Pattern.compile(
            "\\b(sku|ean|gtin|ncm|cfop|produto|product|item|caixa|till|terminal|pdv|cliente"
                    + "|customer|cpf|cnpj|cep|zip|telefone|phone|lote|batch|settlement|ano|year|quantidade|quantity|qty|qtde?)\\b");

    private static final Pattern INSTALMENT = Pattern.compile("\\b(parcela|instal+ment)\\b");

    private static final Pattern NUMBER = Pattern.compile("(?=.*\\d)[\\w#-]{3,40}");

    /** A column that may contain order numbers. */
    private static final class CandidateColumn {
        private final int index;
        /**
         * The amount of each order. The map is null if the heading does not indicate order numbers; in that case only
         * adjacent lines are compared.
         */
        private final HashedTextMap amounts;

        /** Detects refunds that are listed on later days. It is null unless the heading indicates order numbers. */
        private final LateRefundMatcher refunds;

        private boolean isRuledOut;
        private int orders;
        private int differences;
        private int repeats;
        private int refused;
        private boolean hasEqualQuantities;

        CandidateColumn(int index, LateRefundMatcher refunds) {
            this.index = index;
            this.refunds = refunds;
            amounts = refunds != null ? new HashedTextMap() : null;
        }
    }

    private final ColumnMapping columns;
    private final AmountParser.Decimals decimals;
    private final List<CandidateColumn> candidates = new ArrayList<>();
    private final List<Integer> unknown;
    private final List<Integer> prices;
    /**
     * The columns that distinguish the instalments of a sale; empty if the amount column itself holds instalment
     * amounts.
     */
    private final List<Integer> instalments;

    private final int amountColumn;
    private final int quantityColumn;
    private AmbiguityDetector.Entry last;
    private int entries;

    OrderTotalDetector(ColumnMapping columns, List<Integer> unknown, AmountParser.Decimals decimals) {
        this.columns = columns;
        this.unknown = unknown;
        this.decimals = decimals;
        amountColumn = columns.getFirstColumnIndex(SaleField.AMOUNT);
        quantityColumn =
                unknown.stream().filter(columns::isQuantityColumn).findFirst().orElse(-1);
        prices = unknown.stream().filter(columns::isUnitPriceColumn).toList();
        instalments = hasInstalmentHeading(amountColumn)
                ? List.of()
                : unknown.stream().filter(this::hasInstalmentHeading).toList();
        List<Integer> named = OrderColumnFinder.findOrderNumberColumns(columns);
        named.stream()
                .limit(MAX_NAMED_COLUMNS)
                .forEach(index -> candidates.add(new CandidateColumn(index, new LateRefundMatcher(columns, decimals))));
        unknown.stream()
                .filter(index -> !named.contains(index)
                        && !NOT_AN_ORDER_HEADING
                                .matcher(columns.normalizedHeading(index))
                                .find())
                .forEach(index -> candidates.add(new CandidateColumn(index, null)));
    }

    private boolean hasInstalmentHeading(int index) {
        return INSTALMENT.matcher(columns.normalizedHeading(index)).find();
    }

    /** Returns the import options that the user could give to decide how repeated amounts are counted. */
    List<OptionPreview.Candidate> listCandidateAnswers() {
        List<OptionPreview.Candidate> all = new ArrayList<>();
        for (CandidateColumn column : candidates) {
            String label = columns.label(column.index);
            if (column.amounts != null || (column.repeats > 0 && !column.isRuledOut)) {
                all.add(new OptionPreview.Candidate(label, "once-per=" + label));
            }
        }
        all.stream()
                .findFirst()
                .ifPresent(first -> all.add(new OptionPreview.Candidate(first.text(), ImportAnswers.EACH_LINE)));
        return all;
    }

    /**
     * Adds a line to the statistics. Lines with a negative amount, such as returned goods, are ignored.
     *
     * @param isImported false if the line was rejected because it repeats the amount of an earlier line of its order
     */
    void add(AmbiguityDetector.Entry entry, boolean isImported) {
        if (entry.counted() < 0 || entry.written() < 0) {
            return;
        }
        entries++;
        for (CandidateColumn column : candidates) {
            String number = ColumnMapping.cellAt(entry.cells(), column.index);
            if (column.isRuledOut || !TextNormalizer.hasDigit(number, '1')) {
                continue;
            }
            if (column.refunds != null) {
                column.refunds.addOrderLine(number, entry.groupKey(), entry.written(), entry.cells(), entries);
            }
            long earlier = column.amounts != null
                    ? column.amounts.putIfAbsent(number + '\n' + entry.groupKey(), entry.written())
                    : checkColumnAgainstPreviousLine(column, number, entry);
            if (earlier == 0) {
                column.orders++;
            } else if (earlier != entry.written() || isPriceTimesQuantity(entry)) {
                column.differences++;
                column.isRuledOut = column.amounts == null;
            } else {
                column.repeats++;
                column.refused += isImported ? 0 : 1;
                column.hasEqualQuantities |= readQuantityText(entry).equals(readQuantityText(last));
            }
        }
        last = entry;
    }

    void finishLines() {
        candidates.stream().filter(column -> column.amounts != null).forEach(column -> column.amounts.clear());
    }

    /**
     * Returns the amount of the previous line if that line has the same number in this column and the same store, till
     * and date. Returns zero otherwise. If the two lines match in this way but do not look like different items or
     * instalments of one order, the column is also marked as not holding order numbers.
     */
    private long checkColumnAgainstPreviousLine(CandidateColumn column, String number, AmbiguityDetector.Entry entry) {
        if (last == null
                || !number.equals(ColumnMapping.cellAt(last.cells(), column.index))
                || !last.groupKey().equals(entry.groupKey())) {
            return 0;
        }
        column.isRuledOut = !NUMBER.matcher(number).matches() || !differsFromPreviousItem(entry);
        return last.written();
    }

    private boolean differsFromPreviousItem(AmbiguityDetector.Entry entry) {
        if (instalments.stream()
                .anyMatch(index -> !ColumnMapping.cellAt(entry.cells(), index)
                        .equals(ColumnMapping.cellAt(last.cells(), index)))) {
            return true;
        }
        if (columns.hasField(SaleField.PRODUCT)) {
            return !columns.cellText(SaleField.PRODUCT, last.cells())
                    .equals(columns.cellText(SaleField.PRODUCT, entry.cells()));
        }
        return unknown.stream().anyMatch(index -> {
            String text = ColumnMapping.cellAt(entry.cells(), index);
            return TextNormalizer.beginsWithLetter(text) && !text.equals(ColumnMapping.cellAt(last.cells(), index));
        });
    }

    private String readQuantityText(AmbiguityDetector.Entry entry) {
        return quantityColumn < 0 ? "1" : ColumnMapping.cellAt(entry.cells(), quantityColumn);
    }

    private boolean isPriceTimesQuantity(AmbiguityDetector.Entry entry) {
        BigDecimal quantity =
                AmountParser.parse(readQuantityText(entry), decimals).orElse(BigDecimal.ONE);
        return prices.stream()
                .flatMap(index -> AmountParser.parse(ColumnMapping.cellAt(entry.cells(), index), decimals).stream())
                .anyMatch(price -> AmountParser.toCents(price.multiply(quantity)) == entry.written());
    }

    /**
     * Returns a question if amounts repeat under one order number and counting them once would change the result.
     *
     * @param hasOtherMoney whether the table has monetary columns other than the amount column
     */
    Optional<ImportQuestion> findQuestion(boolean hasOtherMoney, OptionPreview preview) throws IOException {
        if (hasPrices()) {
            return Optional.empty();
        }
        for (CandidateColumn column : candidates) {
            boolean isDetected = hasRepeats(column, hasOtherMoney);
            boolean hasLaterRefunds = column.refunds != null && column.refunds.hasLateRefunds();
            if (isDetected || hasLaterRefunds || column.refused > 0) {
                String label = columns.label(column.index);
                List<ImportQuestion.Choice> choices = preview.previewAnswersIncludingEmpty(List.of(
                        new OptionPreview.Candidate("once", "once-per=" + label),
                        new OptionPreview.Candidate("each", ImportAnswers.EACH_LINE)));
                boolean stops = hasLaterRefunds || (isDetected && column.repeats > column.refused);
                boolean isOpen = !OptionPreview.haveSameResult(choices);
                return isOpen
                        ? Optional.of(new ImportQuestion(ImportQuestion.Kind.ORDER, label, stops, choices))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Returns the label of the first column under whose numbers the amounts repeat. */
    Optional<String> findColumnWithRepeats() {
        return candidates.stream()
                .filter(column -> !hasPrices() && hasRepeats(column, true))
                .map(column -> columns.label(column.index))
                .findFirst();
    }

    private boolean hasPrices() {
        return columns.isUnitPriceColumn(amountColumn)
                && !columns.normalizedHeading(amountColumn).contains("total");
    }

    private boolean hasRepeats(CandidateColumn column, boolean hasOtherMoney) {
        return column.repeats > REPEATS_PER_DIFFERENCE * column.differences
                && !column.isRuledOut
                && (column.amounts != null || column.orders > 1)
                && (hasOtherMoney || !isCoincidence(column));
    }

    /**
     * Returns whether a single repeated amount is probably a coincidence. A "Total" column directly after "Quantity"
     * usually holds item totals. One pair of equal amounts with different quantities is too little evidence that the
     * column holds order totals instead.
     */
    private boolean isCoincidence(CandidateColumn column) {
        return column.repeats == 1
                && !column.hasEqualQuantities
                && quantityColumn == amountColumn - 1
                && columns.normalizedHeading(amountColumn).equals("total");
    }
}

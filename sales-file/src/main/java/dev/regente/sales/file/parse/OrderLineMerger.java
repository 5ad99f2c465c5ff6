package dev.regente.sales.file.parse;

import dev.regente.sales.file.text.HashedTextMap;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnLabels;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.Table;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges the lines of an order with several items into one sale, which is recorded at the order's first line. A file
 * may write the order's total once, or repeat it on each item's line.
 *
 * <p>Any line of an order may carry a refund or a cancellation. The file is therefore read twice. The first pass
 * computes the remaining amount of each order, which is its total minus its refunds. The second pass uses the remaining
 * amount as the amount of the sale.
 */
public final class OrderLineMerger {
    /**
     * The remaining amount of an order that was cancelled or fully refunded. Positive remaining amounts are in cents.
     */
    public static final long VOIDED = 0;
    /**
     * Used in place of a remaining amount if the user chose to skip lines with a certain cell value, and a line of the
     * order has that value.
     */
    static final long SKIPPED = -1;
    /** Used in place of a remaining amount if an unknown part of the order was refunded. */
    public static final long UNCLEAR = -2;

    /**
     * The error codes of lines that seem to be refunded or cancelled. Such an error is ignored if some line of the same
     * order states the refunded amount, because the order's remaining amount can then be computed.
     */
    public static final Set<String> REFUND_REASONS =
            Set.of(EntryClassifier.VOIDED, EntryClassifier.PARTIAL_REFUND, EntryClassifier.UNCLEAR);

    /**
     * A line together with the order that it belongs to.
     *
     * @param first the number of the first line of its order
     * @param whole the line, with its empty store, date and amount cells filled in from the order's first line
     * @param fault why this line would not be imported on its own, or null
     * @param isGuess true if it is uncertain whether this line repeats the order total or is another item with the same
     *     amount
     * @param spansMidnight true if this line has another day than its order
     */
    public record Item(
            int first, Table.Line whole, InvalidLineException fault, boolean isGuess, boolean spansMidnight) {}

    /** The state of an order that has a refund, a cancellation or an error on some line. Amounts are in cents. */
    private static final class Order {
        private long total;
        private boolean hasSeveral;
        private long refunds;
        private long lastRefund;
        private boolean refundsDiffer;
        private boolean isPerItem;
        private boolean hasVoided;
        private boolean hasValidLine;
        private boolean needsRefund;
        private boolean isSkipped;
        private boolean isUnclear;

        /**
         * Returns the number of cents that remain after refunds, or one of the special values such as
         * {@link OrderLineMerger#SKIPPED}.
         *
         * @param perLine true if each line states the refund of its own item; false if each line repeats the refund of
         *     the whole order
         */
        long computeRemainingCents(boolean perLine) {
            long refund = perLine && (refunds <= total || refundsDiffer) ? refunds : lastRefund;
            if (isSkipped || (hasVoided && !hasValidLine)) {
                return isSkipped ? SKIPPED : VOIDED;
            }
            return isUnclear || (needsRefund && refund == 0) || refund > total ? UNCLEAR : total - refund;
        }
    }

    private final ColumnMapping columns;
    private final FileFormat format;
    private final SaleParser parser;
    /** The order number columns. A later one stands in for an empty cell, and merges only lines without an amount. */
    private final List<Integer> numberColumns;

    private final Set<Integer> usedColumns;
    /**
     * Maps each order to its first line, encoded by {@link #encodeLine}. The map is null unless the user named the
     * order number column with the import option {@code --once-per}.
     */
    private final HashedTextMap firstLines;

    private final LateRefundMatcher laterRefunds;
    private final int paymentDateColumn;
    private final boolean mergesRepeats;
    private final boolean suspectsRepeats;
    private final Map<Integer, Order> orders = new HashMap<>();

    /** For each order near a midnight: 1 if its first line is before that midnight, and 2 if it is after it. */
    private final HashedTextMap sidesOfMidnight = new HashedTextMap();

    /** The first line of the current order, or null. */
    private Table.Line firstLineOfOrder;

    private String orderKey = "";
    private String orderGroup = "";

    /** The {@linkplain SaleParser#findUnconvertedDay unconverted day} of the current order's first line. */
    private Optional<LocalDate> unconvertedDay = Optional.empty();

    /**
     * Whether lines with the current order number have different amounts, which means that the amounts are prices of
     * items and not the order's total. A line without an amount is then invalid, instead of taking the amount of the
     * order's first line.
     */
    private boolean hasItemAmounts;

    public OrderLineMerger(ColumnMapping columns, ImportAnswers answers, FileFormat format, SaleParser parser) {
        this.columns = columns;
        this.format = format;
        this.parser = parser;
        firstLines = answers.orderNumberColumn().isPresent() ? new HashedTextMap() : null;
        laterRefunds = new LateRefundMatcher(columns, format.decimals());
        paymentDateColumn = OrderColumnFinder.findPaymentDateColumn(columns);
        boolean isOpen = !answers.hasOrderAnswer() && columns.hasField(SaleField.ORDER);
        mergesRepeats = isOpen && columns.hasOrderTotals();
        suspectsRepeats = isOpen && !mergesRepeats && columns.mayHaveOrderTotals();
        numberColumns = answers.orderNumberColumn()
                .map(label -> List.of(ColumnLabels.findColumnIndex(columns.header(), label)))
                .orElseGet(this::findNumberColumns);
        usedColumns = new HashSet<>(firstLines == null ? List.of() : numberColumns);
    }

    private List<Integer> findNumberColumns() {
        List<Integer> found = new ArrayList<>(OrderColumnFinder.findOrderNumberColumns(columns));
        if (columns.unknownColumns().contains(0) && columns.normalizedHeading(0).equals("name")) {
            found.add(0);
        }
        return columns.hasTotals() ? found : List.of();
    }

    /** Returns the order number columns that the user has named, or that have merged lines so far. */
    public Set<Integer> usedColumns() {
        return usedColumns;
    }

    /** Returns the first order number column in which a line has a value, or -1. */
    private int findNumberColumn(Table.Line line) {
        for (int index : numberColumns) {
            if (!ColumnMapping.cellAt(line.cells(), index).isEmpty()) {
                return index;
            }
        }
        return -1;
    }

    /**
     * Adds the next sale line, and makes it the current line of {@link #parser}. Returns the line together with its
     * order, or null if the line belongs to no order.
     */
    public Item assignLineToOrder(Table.Line line, LocalDate dateAbove) {
        parser.setLine(line);
        int column = findNumberColumn(line);
        if (column < 0) {
            firstLineOfOrder = null;
            return null;
        }
        boolean lacksAmount = parser.fieldText(SaleField.AMOUNT).isEmpty();
        boolean hasNumberAbove = firstLineOfOrder != null
                && (lacksAmount || column == numberColumns.get(0))
                && ColumnMapping.cellAt(line.cells(), column)
                        .equals(ColumnMapping.cellAt(firstLineOfOrder.cells(), column));
        Table.Line numbered = hasNumberAbove ? firstLineOfOrder : line;
        String number = ColumnMapping.cellAt(numbered.cells(), findNumberColumn(numbered));
        Table.Line whole = hasNumberAbove ? inheritCells(line) : line;
        parser.setLine(whole);
        Item item = assignLineToOrder(whole, number, parser.buildGroupKey(format, dateAbove), lacksAmount);
        parser.setLine(line);
        if (item != null && item.first() != line.number() && !item.isGuess()) {
            usedColumns.add(column);
        }
        return item;
    }

    /** Returns the store, till and day of the current line. An order that spans midnight has the day of its first line. */
    private String buildGroupKeyOfOrder(String number, long total, String key) {
        Optional<LocalDate> midnight = parser.findNearMidnight(format);
        if (midnight.isEmpty()) {
            return key;
        }
        String till = key.substring(0, key.lastIndexOf('\n') + 1);
        String before = till + midnight.get().minusDays(1);
        String order = String.join("\n", number, before, String.valueOf(total));
        long side = sidesOfMidnight.putIfAbsent(order, key.equals(before) ? 1 : 2);
        return side == 0 ? key : side == 1 ? before : till + midnight.get();
    }

    private Table.Line inheritCells(Table.Line line) {
        List<String> cells = new ArrayList<>(line.cells());
        List<Integer> shared = new ArrayList<>(columns.tillColumns());
        Stream.of(SaleField.STORE, SaleField.DATE, SaleField.AMOUNT)
                .filter(field ->
                        columns.cellText(field, cells).isEmpty() && !(field == SaleField.AMOUNT && hasItemAmounts))
                .forEach(field -> shared.addAll(columns.getColumnIndexes(field)));
        String date = columns.cellText(SaleField.DATE, cells);
        if (date.isEmpty() || date.equals(columns.cellText(SaleField.DATE, firstLineOfOrder.cells()))) {
            shared.addAll(parser.dateReader().timeAndZoneColumns());
        }
        shared.add(paymentDateColumn);
        shared.removeIf(
                index -> index < 0 || index >= cells.size() || !cells.get(index).isEmpty());
        shared.forEach(index -> cells.set(index, ColumnMapping.cellAt(firstLineOfOrder.cells(), index)));
        return new Table.Line(line.number(), cells, line.text(), line.fault());
    }

    private Item assignLineToOrder(Table.Line line, String number, String groupOfLine, boolean lacksAmount) {
        long total = AmountParser.toCents(
                columns.parseAmount(line.cells(), format.decimals()).orElse(BigDecimal.ZERO));
        String storeAndDay = buildGroupKeyOfOrder(number, total, groupOfLine);
        String place = number + '\n' + storeAndDay;
        InvalidLineException fault = null;
        long remaining = total;
        try {
            remaining = AmountParser.toCents(parser.parseLineAmount(format));
        } catch (InvalidLineException e) {
            fault = e;
        }
        long refund = laterRefunds.parseRefundCents(line.cells());
        boolean isReturn = total < 0 || (remaining < 0 && refund == 0);
        String key = place + '\n' + total + (isReturn ? "-" : "");
        boolean followsHead = firstLineOfOrder != null && key.equals(orderKey);
        if (total == 0 || (lacksAmount && !followsHead)) {
            return null;
        }
        boolean mayRepeat = followsHead && findNumberColumn(line) == numberColumns.get(0);
        long first = encodeLine(line);
        if (firstLines != null) {
            long earlier = firstLines.putIfAbsent(key, first);
            first = earlier == 0 ? first : earlier;
            if (!isReturn) {
                laterRefunds.addOrderLine(number, storeAndDay, total, line.cells(), (int) (first / 2));
            }
        } else if ((followsHead && lacksAmount) || (mayRepeat && mergesRepeats)) {
            first = encodeLine(firstLineOfOrder);
        } else if (mayRepeat && suspectsRepeats && !hasOtherUnconvertedDay()) {
            return new Item(firstLineOfOrder.number(), line, fault, true, !storeAndDay.equals(groupOfLine));
        }
        if (!followsHead || first / 2 == line.number()) {
            if (firstLineOfOrder != null && firstLines == null) {
                orders.computeIfPresent(firstLineOfOrder.number(), (any, above) -> above.hasSeveral ? above : null);
            }
            hasItemAmounts = firstLineOfOrder != null && place.equals(orderGroup) && !followsHead;
            firstLineOfOrder = line;
            orderKey = key;
            orderGroup = place;
            unconvertedDay = parser.findUnconvertedDay(format);
        }
        if (!isReturn) {
            updateOrder(line, first, total, refund, fault);
        }
        return new Item((int) (first / 2), line, fault, false, !storeAndDay.equals(groupOfLine));
    }

    /** Returns whether the current line and its order's first line both have an unconverted day, and not the same. */
    private boolean hasOtherUnconvertedDay() {
        Optional<LocalDate> day = parser.findUnconvertedDay(format);
        return day.isPresent() && unconvertedDay.isPresent() && !day.equals(unconvertedDay);
    }

    /**
     * Packs a line's number, and whether the line has a status, into one number: {@code 2 * lineNumber + (hasStatus ? 1
     * : 0)}. The flag is needed when another line of the order is cancelled. A line with an ordinary status shows that
     * part of the order is still valid, but a line with an empty status does not.
     */
    private long encodeLine(Table.Line line) {
        boolean hasStatus = !columns.hasField(SaleField.STATUS)
                || !columns.cellText(SaleField.STATUS, line.cells()).isEmpty();
        return 2L * line.number() + (hasStatus ? 1 : 0);
    }

    private void updateOrder(Table.Line line, long first, long total, long refund, InvalidLineException fault) {
        int number = (int) (first / 2);
        boolean isFirst = number == line.number();
        Order order = orders.get(number);
        if (order == null) {
            if (fault == null && refund == 0) {
                return;
            }
            order = new Order();
            order.total = total;
            order.lastRefund = isFirst ? refund : 0;
            order.hasValidLine = !isFirst && first % 2 == 1;
            orders.put(number, order);
        }
        String reason = fault == null ? "" : fault.reason();
        order.hasSeveral |= !isFirst;
        order.refunds += refund;
        order.refundsDiffer |= refund != order.lastRefund;
        order.isPerItem |= order.refundsDiffer || (refund > 0 && isPriceOfItem(line, refund));
        order.lastRefund = refund;
        order.hasVoided |= reason.equals(EntryClassifier.VOIDED);
        order.hasValidLine |= !reason.equals(EntryClassifier.VOIDED) && encodeLine(line) % 2 == 1;
        order.isSkipped |= reason.equals(EntryClassifier.SKIPPED);
        order.needsRefund |= REFUND_REASONS.contains(reason);
        order.isUnclear |= fault != null && !REFUND_REASONS.contains(reason);
    }

    private boolean isPriceOfItem(Table.Line line, long refund) {
        return columns.unknownColumns().stream()
                .filter(columns::isUnitPriceColumn)
                .flatMap(index ->
                        AmountParser.parse(ColumnMapping.cellAt(line.cells(), index), format.decimals()).stream())
                .anyMatch(price -> AmountParser.toCents(price) == refund);
    }

    /**
     * Returns the remaining amounts of orders, keyed by the number of each order's first line. An order is left out if
     * its first line alone determines its amount.
     */
    public Map<Integer, Long> computeRemainingAmounts() {
        boolean perLine = orders.values().stream().anyMatch(order -> order.hasSeveral && order.isPerItem);
        Map<Integer, Long> remaining = new HashMap<>();
        orders.forEach((first, order) -> remaining.put(first, order.computeRemainingCents(perLine)));
        Map<Integer, Long> joined = laterRefunds.mergeRefunds(remaining);
        remaining.keySet().removeIf(first -> !orders.get(first).hasSeveral);
        remaining.putAll(joined);
        return remaining;
    }
}

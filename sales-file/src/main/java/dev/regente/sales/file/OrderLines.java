package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Labels;
import dev.regente.sales.table.Money;
import dev.regente.sales.table.Table;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Joins the lines of an order whose total is written once, or again beside each item. Such an order is one sale, at its first line. Any of
 * its lines may have a refund or a cancellation, so one reading of the file finds what is left of each order, and the next one applies that.
 */
final class OrderLines {
    /** What is left of an order that was cancelled or paid back. Positive values are cents. */
    static final long VOIDED = 0;
    /** Of an order with a value that the user said to skip. */
    static final long SKIPPED = -1;
    /** Of an order of which an unknown part was taken back. */
    static final long UNCLEAR = -2;

    /** The faults of one line that the amount of a refund on any line of its order explains. */
    static final Set<String> ABOUT_REFUNDS = Set.of(EntryKinds.VOIDED, EntryKinds.PARTLY, EntryKinds.UNCLEAR);

    /**
     * Where a line belongs.
     *
     * @param first the number of the first line of its order
     * @param whole the line with the cells that it leaves to the first one
     * @param fault why this line would not count by itself, or null
     * @param isGuess whether nothing but its amount says that it repeats a total
     */
    record Item(int first, Table.Line whole, InvalidLine fault, boolean isGuess) {}

    /** An order of which some line says more than its total. Sums are in cents. */
    private static final class Order {
        private long total;
        private boolean hasSeveral;
        private long refunds;
        private long lastRefund;
        private boolean refundsDiffer;
        private boolean isPerItem;
        private boolean hasVoided;
        private boolean hasStanding;
        private boolean needsRefund;
        private boolean isSkipped;
        private boolean isUnclear;

        /** @param perLine whether the file gives refunds for single items, and not again for the whole order on each line */
        long left(boolean perLine) {
            long refund = perLine && (refunds <= total || refundsDiffer) ? refunds : lastRefund;
            if (isSkipped || (hasVoided && !hasStanding)) {
                return isSkipped ? SKIPPED : VOIDED;
            }
            return isUnclear || (needsRefund && refund == 0) || refund > total ? UNCLEAR : total - refund;
        }
    }

    private final Columns columns;
    private final FileFormat format;
    private final SaleParser parser;
    /** The column with the numbers of orders; -1 if each line is a sale of its own. */
    private final int column;
    /** If the user said that an amount counts once: for each order, twice its first line, plus one if that has a status. Else null. */
    private final HashTable firstLines;

    private final LaterRefunds laterRefunds;
    private final int paymentDateColumn;
    private final boolean joinsRepeats;
    private final boolean suspectsRepeats;
    private final Map<Integer, Order> orders = new HashMap<>();

    /** The line that began the order above, or null. */
    private Table.Line head;

    private String headKey = "";
    private String headPlace = "";
    /** Whether the order above has lines with different amounts, so that a missing one is an error. */
    private boolean hasItemAmounts;

    OrderLines(Columns columns, Answers answers, FileFormat format, SaleParser parser) {
        this.columns = columns;
        this.format = format;
        this.parser = parser;
        firstLines = answers.oncePer().isPresent() ? new HashTable() : null;
        laterRefunds = new LaterRefunds(columns, format.decimals());
        paymentDateColumn = PaymentDates.column(columns);
        boolean isOpen = !answers.coversOrders() && columns.has(Field.ORDER);
        joinsRepeats = isOpen && columns.hasOrderTotals();
        suspectsRepeats = isOpen && !joinsRepeats && columns.mayHaveOrderTotals();
        column = answers.oncePer()
                .map(label -> Labels.find(columns.header(), label))
                .orElseGet(() -> !columns.hasTotals()
                        ? -1
                        : OrderSurvey.named(columns).stream()
                                .findFirst()
                                .orElse(
                                        columns.unknown().contains(0)
                                                        && columns.name(0).equals("name")
                                                ? 0
                                                : -1));
    }

    /** Adds the next line of sales, and leaves the parser at that line. Returns null if it belongs to no order. */
    Item add(Table.Line line, LocalDate dateAbove) {
        parser.setLine(line);
        String number = column < 0 ? "" : Columns.cell(line.cells(), column);
        if (number.isEmpty()) {
            head = null;
            return null;
        }
        boolean hasNumberAbove = head != null && number.equals(Columns.cell(head.cells(), column));
        boolean lacksAmount = parser.text(Field.AMOUNT).isEmpty();
        Table.Line whole = hasNumberAbove ? completed(line) : line;
        parser.setLine(whole);
        Item item = add(whole, number, parser.place(format, dateAbove), lacksAmount);
        parser.setLine(line);
        return item;
    }

    private Table.Line completed(Table.Line line) {
        List<String> cells = new ArrayList<>(line.cells());
        List<Integer> shared = new ArrayList<>(columns.tills());
        Stream.of(Field.STORE, Field.DATE, Field.AMOUNT)
                .filter(field -> columns.text(field, cells).isEmpty() && !(field == Field.AMOUNT && hasItemAmounts))
                .forEach(field -> shared.addAll(columns.indexes(field)));
        shared.add(paymentDateColumn);
        shared.removeIf(
                index -> index < 0 || index >= cells.size() || !cells.get(index).isEmpty());
        shared.forEach(index -> cells.set(index, Columns.cell(head.cells(), index)));
        return new Table.Line(line.number(), cells, line.text(), line.fault());
    }

    private Item add(Table.Line line, String number, String storeAndDay, boolean lacksAmount) {
        String place = number + '\n' + storeAndDay;
        long total =
                Survey.cents(columns.amount(line.cells(), format.decimals()).orElse(BigDecimal.ZERO));
        InvalidLine fault = null;
        long left = total;
        try {
            left = Survey.cents(parser.counted(format));
        } catch (InvalidLine e) {
            fault = e;
        }
        long refund = laterRefunds.refund(line.cells());
        boolean isReturn = total < 0 || (left < 0 && refund == 0);
        String key = place + '\n' + total + (isReturn ? "-" : "");
        boolean followsHead = head != null && key.equals(headKey);
        if (total == 0 || (lacksAmount && !followsHead)) {
            return null;
        }
        long first = mark(line);
        if (firstLines != null) {
            long earlier = firstLines.putIfAbsent(key, first);
            first = earlier == 0 ? first : earlier;
            if (!isReturn) {
                laterRefunds.add(number, storeAndDay, total, line.cells(), (int) (first / 2));
            }
        } else if (followsHead && (joinsRepeats || lacksAmount)) {
            first = mark(head);
        } else if (followsHead && suspectsRepeats) {
            return new Item(head.number(), line, fault, true);
        }
        if (!followsHead || first / 2 == line.number()) {
            if (head != null && firstLines == null) {
                orders.computeIfPresent(head.number(), (any, above) -> above.hasSeveral ? above : null);
            }
            hasItemAmounts = head != null && place.equals(headPlace) && !followsHead;
            head = line;
            headKey = key;
            headPlace = place;
        }
        if (!isReturn) {
            note(line, first, total, refund, fault);
        }
        return new Item((int) (first / 2), line, fault, false);
    }

    /** An empty status contradicts no cancellation on another line. */
    private long mark(Table.Line line) {
        boolean hasStatus = !columns.has(Field.STATUS)
                || !columns.text(Field.STATUS, line.cells()).isEmpty();
        return 2L * line.number() + (hasStatus ? 1 : 0);
    }

    private void note(Table.Line line, long first, long total, long refund, InvalidLine fault) {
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
            order.hasStanding = !isFirst && first % 2 == 1;
            orders.put(number, order);
        }
        String reason = fault == null ? "" : fault.reason();
        order.hasSeveral |= !isFirst;
        order.refunds += refund;
        order.refundsDiffer |= refund != order.lastRefund;
        order.isPerItem |= order.refundsDiffer || (refund > 0 && isPriceOfItem(line, refund));
        order.lastRefund = refund;
        order.hasVoided |= reason.equals(EntryKinds.VOIDED);
        order.hasStanding |= !reason.equals(EntryKinds.VOIDED) && mark(line) % 2 == 1;
        order.isSkipped |= reason.equals(EntryKinds.SKIPPED);
        order.needsRefund |= ABOUT_REFUNDS.contains(reason);
        order.isUnclear |= fault != null && !ABOUT_REFUNDS.contains(reason);
    }

    private boolean isPriceOfItem(Table.Line line, long refund) {
        return columns.unknown().stream()
                .filter(columns::isPrice)
                .flatMap(index -> Money.parse(Columns.cell(line.cells(), index), format.decimals()).stream())
                .anyMatch(price -> Survey.cents(price) == refund);
    }

    /** Returns what is left of each order whose first line does not tell, by the number of that line. */
    Map<Integer, Long> left() {
        boolean perLine = orders.values().stream().anyMatch(order -> order.hasSeveral && order.isPerItem);
        Map<Integer, Long> left = new HashMap<>();
        orders.forEach((first, order) -> left.put(first, order.left(perLine)));
        Map<Integer, Long> joined = laterRefunds.join(left);
        left.keySet().removeIf(first -> !orders.get(first).hasSeveral);
        left.putAll(joined);
        return left;
    }
}

package dev.regente.sales.file;

import dev.regente.sales.table.Days;
import dev.regente.sales.table.Money;
import java.util.Map;
import java.util.Set;

/**
 * The formats of the dates and amounts in a file, which depend on the file as a whole.
 *
 * @param order the order of day and month in 02/11/2026
 * @param dated false if no line has a date, so that all sales are of today
 * @param carried true if each date is given once and applies to all following sales
 * @param decimals the decimal separator
 * @param fields the smallest number of fields of a line
 * @param paymentKinds whether the kinds of entries are kinds of payment, where "debit" is a card
 * @param repeatedTables the first lines of tables that repeat the sales above them, such as a summary by day
 * @param moneyOut the text by which a column without a known role marks money that went out, by the column's index
 * @param orders what {@link OrderLines} found to be left of orders with several lines, by their first line
 */
record FileFormat(
        Days.Order order,
        boolean dated,
        boolean carried,
        Money.Decimals decimals,
        int fields,
        boolean paymentKinds,
        Set<Integer> repeatedTables,
        Map<Integer, String> moneyOut,
        Map<Integer, Long> orders) {
    /** The format of most files. */
    static final FileFormat DEFAULT = new FileFormat(
            Days.Order.DAY_FIRST, true, false, Money.Decimals.COMMA, 0, false, Set.of(), Map.of(), Map.of());

    FileFormat with(Money.Decimals other) {
        return new FileFormat(order, dated, carried, other, fields, paymentKinds, repeatedTables, moneyOut, orders);
    }
}

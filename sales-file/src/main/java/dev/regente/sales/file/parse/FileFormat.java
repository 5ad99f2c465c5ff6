package dev.regente.sales.file.parse;

import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ParsedDate;
import java.util.Map;
import java.util.Set;

/**
 * The properties of a sales file that can only be detected from all of its lines, such as the formats of dates and
 * amounts.
 *
 * @param order the order of day and month in a date such as 02/11/2026
 * @param hasDates whether any line has a date. If none has, all sales get today's date.
 * @param carriesDatesDown whether each date is written only once, and also applies to the following lines that have no
 *     date
 * @param decimals the decimal separator
 * @param fields the smallest number of fields in any sale line
 * @param typesArePayments whether the entry type column (which normally says "sale", "return" and so on) holds payment
 *     methods, so that "debit" means a debit card
 * @param repeatedTables the line numbers at which tables begin that only repeat other sales, such as a summary by day
 * @param debitMarkers maps the index of each column that was recognized by its values as a debit/credit indicator to
 *     the value that marks a debit
 * @param orders maps the number of the first line of an order with several lines to the order's amount in cents after
 *     refunds; see {@link OrderLineMerger}
 */
public record FileFormat(
        ParsedDate.Order order,
        boolean hasDates,
        boolean carriesDatesDown,
        AmountParser.Decimals decimals,
        int fields,
        boolean typesArePayments,
        Set<Integer> repeatedTables,
        Map<Integer, String> debitMarkers,
        Map<Integer, Long> orders) {
    /** The most common format, which is assumed until the file shows otherwise. */
    public static final FileFormat DEFAULT = new FileFormat(
            ParsedDate.Order.DAY_FIRST,
            true,
            false,
            AmountParser.Decimals.COMMA,
            0,
            false,
            Set.of(),
            Map.of(),
            Map.of());

    public FileFormat withDecimals(AmountParser.Decimals other) {
        return new FileFormat(
                order,
                hasDates,
                carriesDatesDown,
                other,
                fields,
                typesArePayments,
                repeatedTables,
                debitMarkers,
                orders);
    }
}

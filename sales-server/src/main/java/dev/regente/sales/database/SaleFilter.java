package dev.regente.sales.database;

import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Period;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Selects the sales to list. An empty {@code seller}, {@code store} or {@code chain} does not restrict the list.
 *
 * @param voided true to list only voided sales, false to list only valid sales, or empty to list both
 * @param after the position of the last sale on the previous page, or empty for the first page
 */
public record SaleFilter(
        Period period,
        Optional<Cpf> seller,
        Optional<String> store,
        Optional<String> chain,
        Optional<Boolean> voided,
        Optional<Cursor> after) {

    /**
     * The position of a sale in the list, which is sorted by date and then by sequence number.
     *
     * @param seq the sequence number of the sale, which increases in the order in which sales are recorded
     */
    public record Cursor(LocalDate date, long seq) {}

    /** Returns a copy of this filter that selects the page after the sale {@code last}. */
    public SaleFilter forPageAfter(SalesView.ListedSale last) {
        Cursor place = new Cursor(last.sale().date(), last.seq());
        return new SaleFilter(period, seller, store, chain, voided, Optional.of(place));
    }
}

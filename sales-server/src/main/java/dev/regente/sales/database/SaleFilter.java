package dev.regente.sales.database;

import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Period;
import java.time.LocalDate;
import java.util.Optional;

/**
 * A filter for a list of sales.
 *
 * @param voided true to list only voided sales, false to list only valid sales, or empty to list both
 * @param after the position of the last sale on the previous page
 */
public record SaleFilter(
        Period period,
        Optional<Cpf> seller,
        Optional<String> store,
        Optional<String> chain,
        Optional<Boolean> voided,
        Optional<Cursor> after) {

    /** The position of a sale in the list. */
    public record Cursor(LocalDate date, long seq) {}

    /** Returns a copy of this filter that selects the page after the sale {@code last}. */
    public SaleFilter forPageAfter(SalesView.ListedSale last) {
        Cursor place = new Cursor(last.sale().date(), last.seq());
        return new SaleFilter(period, seller, store, chain, voided, Optional.of(place));
    }
}

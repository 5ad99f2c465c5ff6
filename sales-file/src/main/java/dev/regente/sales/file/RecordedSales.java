package dev.regente.sales.file;

import dev.regente.sales.table.SaleField;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Read access to the sales recorded on the servers, limited to those that the user may see.
 *
 * @param <E> the exception thrown if the sales cannot be read
 */
public interface RecordedSales<E extends Exception> {
    /**
     * A recorded sale.
     *
     * @param seller the seller's CPF (Brazilian taxpayer number)
     * @param amount the amount with two decimals, which is negative for a return
     * @param fields those of product, payment method and customer that the sale has
     */
    record Recorded(
            String id,
            String date,
            String store,
            String seller,
            String amount,
            boolean voided,
            Set<SaleField> fields) {}

    /** Returns whether there is a recorded sale with the given id, even if that sale belongs to another seller. */
    boolean hasSale(String id) throws E;

    /**
     * Returns the name of the file from which the import with this id was made. Returns {@code Optional.empty()} if
     * there is no such import. Returns an empty string if the import exists but the user may not see it.
     */
    Optional<String> findImportedFileName(UUID id) throws E;

    /** Passes the sales of a store in a period to {@code each}. */
    void forEachSale(String store, LocalDate from, LocalDate to, Consumer<Recorded> each) throws E;
}

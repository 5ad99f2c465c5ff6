package dev.regente.sales.file;

import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Read access to the sales recorded on the servers, limited to those that the user may see.
 *
 * @param <E> thrown when they cannot be read
 */
public interface RecordedSales<E extends Exception> {
    /**
     * A recorded sale.
     *
     * @param seller the seller's CPF
     * @param amount with two decimals; negative for a return
     * @param hasDetails whether it has a payment method or a customer
     */
    record Recorded(
            String id, String date, String store, String seller, String amount, boolean voided, boolean hasDetails) {}

    /** Returns whether there is a sale with this id, perhaps of another seller. */
    boolean hasSale(String id) throws E;

    /** Returns the file name of an import; an empty text if the user may not see it. */
    Optional<String> importedFile(UUID id) throws E;

    /** Passes the sales of a store in a period to {@code each}. */
    void forEach(String store, LocalDate from, LocalDate to, Consumer<Recorded> each) throws E;
}

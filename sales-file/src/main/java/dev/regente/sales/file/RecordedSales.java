package dev.regente.sales.file;

import dev.regente.sales.table.SaleField;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Read access to the sales recorded on the servers, limited to those that the user may see.
 *
 * @param <E> the exception thrown if the sales cannot be read
 */
public interface RecordedSales<E extends Exception> {
    /** Whether a recorded sale counts, and if not, how it was voided. */
    enum State {
        VALID,
        /** A sale that was voided with its import, or a typed sale that was voided. A file may bring it again. */
        VOIDED,
        /** An imported sale that was voided by itself. Later exports of its till still contain it. */
        VOIDED_ALONE
    }

    /**
     * A recorded sale.
     *
     * @param seller the seller's CPF (Brazilian taxpayer number)
     * @param amount the amount with two decimals, which is negative for a return
     * @param fields those of product, payment method and customer that the sale has
     */
    record Recorded(
            String id, String date, String store, String seller, String amount, State state, Set<SaleField> fields) {}

    /** A store and a period, whose first and last day are included. */
    record StoreDays(String store, LocalDate from, LocalDate to) {}

    /**
     * An earlier import.
     *
     * @param file the name of its file
     * @param days where its sales are, including the voided ones
     */
    record Import(String file, boolean isVoided, boolean isVisible, List<StoreDays> days) {
        /** An import of another user, about which nothing more is known. */
        public static final Import HIDDEN = new Import("", false, false, List.of());
    }

    /** Returns whether there is a recorded sale with the given id, even if that sale belongs to another seller. */
    boolean hasSale(String id) throws E;

    /** Returns the import with this id, or empty if there is none. */
    Optional<Import> findImport(String id) throws E;

    /** Returns the id of the import that recorded a sale, or empty unless the user can see that the sale is voided. */
    Optional<String> findImportOfVoidedSale(String id) throws E;

    /** Returns the store and day of the sale with this id, or empty unless the user can see it. */
    Optional<StoreDays> findDayOfSale(String id) throws E;

    /** Passes the sales of a store in a period to {@code each}, the latest day first, until it returns false. */
    void forEachSale(String store, LocalDate from, LocalDate to, Predicate<Recorded> each) throws E;
}

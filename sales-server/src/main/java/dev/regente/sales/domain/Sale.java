package dev.regente.sales.domain;

import java.time.LocalDate;
import java.util.Optional;

/**
 * A recorded sale. A sale is never deleted. It can be voided (marked as cancelled), and totals then exclude it.
 *
 * @param id the id, which the client chooses so that retries can be detected
 * @param dateGiven whether the client sent the date; otherwise the server used its current date
 * @param product a short description; may be empty
 * @param note a free-text remark; may be empty
 * @param voided who voided it, why and when; empty for a valid sale
 * @param details return, payment and customer information, which most sales lack
 */
public record Sale(
        String id,
        Cpf seller,
        String store,
        Cents amount,
        LocalDate date,
        boolean dateGiven,
        String product,
        String note,
        Optional<Voiding> voided,
        Details details) {

    /** Creates a valid sale without the optional fields. */
    public Sale(String id, Cpf seller, String store, Cents amount, LocalDate date, boolean dateGiven) {
        this(id, seller, store, amount, date, dateGiven, "", "", Optional.empty(), Details.NOTHING);
    }

    /**
     * The optional fields that only a few sales have. A text is empty if it was not given.
     *
     * @param returned whether this is a return of goods: the amount was refunded, and totals subtract it
     * @param original for a return, the id of the sale in which the goods were bought
     * @param payment the payment method
     * @param customer the name of the customer
     */
    public record Details(boolean returned, String original, String payment, String customer) {
        /** The details of a sale that has none. */
        public static final Details NOTHING = new Details(false, "", "", "");
    }

    /** Returns whether the sale is a return, or has a payment method or a customer. */
    public boolean hasDetails() {
        return !details.equals(Details.NOTHING);
    }

    /** Returns the amount that this sale adds to totals, in cents. The amount is negative for a return. */
    public long cents() {
        return details.returned() ? -amount.value() : amount.value();
    }

    /**
     * Who voided a sale or an import, why and when.
     *
     * @param atMillis the wall-clock time at which the leader accepted the request, in milliseconds since 1970
     */
    public record Voiding(Cpf by, String reason, long atMillis) {}

    /** Returns a copy of this sale that is marked as voided. */
    public Sale withVoiding(Voiding by) {
        return new Sale(id, seller, store, amount, date, dateGiven, product, note, Optional.of(by), details);
    }

    /** Returns a copy of this sale that is not marked as voided. */
    public Sale withoutVoiding() {
        return new Sale(id, seller, store, amount, date, dateGiven, product, note, Optional.empty(), details);
    }
}

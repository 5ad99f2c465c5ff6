package dev.regente.sales.client.model;

import dev.regente.sales.file.model.SaleDetails;
import java.util.UUID;

/**
 * A sale to record. The client does not validate the amount and the date; the server does.
 *
 * @param id the id, chosen by the client; the server treats a retry with the same id as the same sale
 * @param store the id of the store
 * @param amount the amount of money, as text
 * @param date the date in ISO format, or null for the current date of the server
 * @param details the optional fields, such as the payment method and the customer
 */
public record Sale(UUID id, String store, String amount, String date, SaleDetails details) {
    /** Creates a sale without details. */
    public Sale(UUID id, String store, String amount, String date) {
        this(id, store, amount, date, SaleDetails.NONE);
    }

    /** Creates a sale without a date, to which the server assigns its current date. */
    public static Sale datedToday(UUID id, String store, String amount) {
        return new Sale(id, store, amount, null);
    }
}

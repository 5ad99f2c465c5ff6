package dev.regente.sales.client.model;

import dev.regente.sales.file.model.SaleDetails;
import java.util.UUID;

/**
 * A sale to record. Amount and date are sent as typed: the server validates them.
 *
 * @param id the id, chosen by the client; the server treats a retry with the same id as the same sale
 * @param date the date in ISO format, or null for the current date of the server
 * @param details the optional fields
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

package dev.regente.sales.file.model;

/**
 * The optional fields of a sale. A field that is not given is null.
 *
 * @param returned whether this is a return of goods, for which the amount was refunded to the customer
 * @param original for a return, the id of the original sale
 * @param payment the payment method
 * @param customer the customer's name
 */
public record SaleDetails(boolean returned, String original, String payment, String customer) {
    /** The details of an ordinary sale that has none of the optional fields. */
    public static final SaleDetails NONE = new SaleDetails(false, null, null, null);
}

package dev.regente.sales.file.model;

/**
 * A sale read from a file, with its line number (starting at 1). A value that the file does not give is null.
 *
 * @param id the id from the file, or a generated one
 * @param date the date in ISO format, or null for the current date of the server
 * @param seller the seller, or null for the importing user
 * @param text the line as it is in the file
 * @param details the optional fields
 */
public record SaleRow(
        int line,
        String id,
        String store,
        String amount,
        String date,
        String seller,
        String product,
        String note,
        String text,
        SaleDetails details) {
    /** Returns a copy with a different id. */
    public SaleRow withId(String other) {
        return new SaleRow(line, other, store, amount, date, seller, product, note, text, details);
    }

    /** Returns a copy without the text of its line, which may be long. */
    public SaleRow withoutText() {
        return new SaleRow(line, id, store, amount, date, seller, product, note, "", details);
    }

    /** Returns a copy without the payment method and the customer. */
    public SaleRow withoutPaymentAndCustomer() {
        SaleDetails less = new SaleDetails(details.returned(), details.original(), null, null);
        return new SaleRow(line, id, store, amount, date, seller, product, note, text, less);
    }

    /** Returns whether this sale has a payment method or a customer. */
    public boolean hasPaymentOrCustomer() {
        return details.payment() != null || details.customer() != null;
    }
}

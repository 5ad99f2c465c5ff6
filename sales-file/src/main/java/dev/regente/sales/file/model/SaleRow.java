package dev.regente.sales.file.model;

/**
 * A sale read from a file, with its line number (starting at 1). A value that the file does not give is null.
 *
 * @param id the id from the file, or a generated one
 * @param date the date in ISO format, or null for the current date of the server
 * @param seller the seller, or null for the importing user
 * @param text the line as it is in the file
 * @param details the optional fields
 * @param deviceDate the date in the {@linkplain ImportOptions#deviceZone device's zone}; null if it equals {@code date}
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
        SaleDetails details,
        String deviceDate) {
    /** Creates a sale whose date does not depend on a time zone. */
    public SaleRow(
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
        this(line, id, store, amount, date, seller, product, note, text, details, null);
    }

    /** Returns a copy that is dated by the device's zone. */
    public SaleRow onDeviceDate() {
        return new SaleRow(line, id, store, amount, deviceDate, seller, product, note, text, details);
    }

    /** Returns a copy with a different id. */
    public SaleRow withId(String other) {
        return new SaleRow(line, other, store, amount, date, seller, product, note, text, details, deviceDate);
    }

    /** Returns a copy without the text of its line, which may be long. */
    public SaleRow withoutText() {
        return new SaleRow(line, id, store, amount, date, seller, product, note, "", details, deviceDate);
    }

    /** Returns a copy without the payment method and the customer. */
    public SaleRow withoutPaymentAndCustomer() {
        SaleDetails less = new SaleDetails(details.returned(), details.original(), null, null);
        return new SaleRow(line, id, store, amount, date, seller, product, note, text, less, deviceDate);
    }

    /** Returns whether this sale has a payment method or a customer. */
    public boolean hasPaymentOrCustomer() {
        return details.payment() != null || details.customer() != null;
    }
}

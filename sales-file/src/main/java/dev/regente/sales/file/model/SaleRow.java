package dev.regente.sales.file.model;

import dev.regente.sales.table.SaleField;
import java.util.List;

/**
 * A sale read from a file, with its line number (starting at 1). A value that the file does not give is null.
 *
 * @param id the id from the file, or a generated one
 * @param date the date in ISO format, or null for the current date of the server
 * @param seller the seller, or null for the importing user
 * @param text the line as it is in the file
 * @param details the optional fields
 * @param otherDates the dates besides {@code date} that an earlier release may have given a time in UTC: its day in UTC,
 *     and in the {@linkplain ImportOptions#deviceZone device's zone}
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
        List<String> otherDates) {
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
        this(line, id, store, amount, date, seller, product, note, text, details, List.of());
    }

    /** Returns a copy with a different date. */
    public SaleRow withDate(String other) {
        return new SaleRow(line, id, store, amount, other, seller, product, note, text, details);
    }

    /** Returns a copy with a different id. */
    public SaleRow withId(String other) {
        return new SaleRow(line, other, store, amount, date, seller, product, note, text, details, otherDates);
    }

    /** Returns a copy without the text of its line, which may be long. */
    public SaleRow withoutText() {
        return withText("");
    }

    /** Returns a copy with a different text of its line. */
    public SaleRow withText(String other) {
        return new SaleRow(line, id, store, amount, date, seller, product, note, other, details, otherDates);
    }

    /** Returns a copy without the payment method and the customer. */
    public SaleRow withoutPaymentAndCustomer() {
        SaleDetails less = new SaleDetails(details.returned(), details.original(), null, null);
        return new SaleRow(line, id, store, amount, date, seller, product, note, text, less, otherDates);
    }

    /** Returns a copy without one field, which must be the product or the payment method. */
    public SaleRow without(SaleField field) {
        return field == SaleField.PRODUCT
                ? new SaleRow(line, id, store, amount, date, seller, null, note, text, details, otherDates)
                : new SaleRow(
                        line,
                        id,
                        store,
                        amount,
                        date,
                        seller,
                        product,
                        note,
                        text,
                        new SaleDetails(details.returned(), details.original(), null, details.customer()),
                        otherDates);
    }

    /** Returns whether this sale has a payment method or a customer. */
    public boolean hasPaymentOrCustomer() {
        return details.payment() != null || details.customer() != null;
    }
}

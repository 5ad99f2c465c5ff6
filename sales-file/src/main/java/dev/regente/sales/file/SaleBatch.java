package dev.regente.sales.file;

import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.model.SaleRow;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * A group of sales from a file that is sent to the servers in one request. The servers record either all of these sales
 * or none.
 */
public record SaleBatch(List<SaleRow> rows) {
    /**
     * The number of sales in a full batch. It is below the maximum that the server accepts, and small enough that a
     * progress bar, which advances after each batch, moves often.
     */
    public static final int SIZE = 500;

    /**
     * Computes the id of this batch from its content. A batch that is sent again has the same id, so the server
     * recognizes it as a retry. A batch whose content has changed gets a new id, which is necessary because the server
     * checks for conflicting sales only if the batch's id is new.
     */
    public UUID id() {
        StringBuilder content = new StringBuilder();
        for (SaleRow row : rows) {
            for (String field : Arrays.asList(
                    row.id(), row.store(), row.amount(), row.date(), row.seller(), row.product(), row.note())) {
                content.append(Objects.requireNonNullElse(field, "")).append('\n');
            }
            if (row.hasPaymentOrCustomer() || row.details().original() != null) {
                SaleDetails details = row.details();
                // The servers store batch ids, so the format of this text must never change.
                content.append("SaleDetails[returned=")
                        .append(details.returned())
                        .append(", original=")
                        .append(details.original())
                        .append(", payment=")
                        .append(details.payment())
                        .append(", customer=")
                        .append(details.customer())
                        .append("]\n");
            }
        }
        return UUID.nameUUIDFromBytes(content.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Converts each sale to a map with the fields that {@code POST /api/batches} accepts. */
    public List<Map<String, Object>> toRequestFields() {
        return rows.stream().map(SaleBatch::toRequestFields).toList();
    }

    private static Map<String, Object> toRequestFields(SaleRow row) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", row.id());
        fields.put("store", row.store());
        fields.put("amount", row.amount().startsWith("-") ? row.amount().substring(1) : row.amount());
        fields.put("date", row.date());
        fields.put("seller", row.seller());
        fields.put("product", row.product());
        fields.put("note", row.note());
        fields.put("returned", row.details().returned() ? true : null);
        fields.put("original", row.details().original());
        fields.put("payment", row.details().payment());
        fields.put("customer", row.details().customer());
        fields.values().removeIf(Objects::isNull);
        return fields;
    }
}

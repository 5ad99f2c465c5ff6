package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The server's confirmation that a sale, or a batch of sales, is recorded.
 *
 * @param repeated whether an earlier attempt had already recorded the sale or batch
 * @param sale the JSON body of the server's response, which holds the sale or, for a batch, the counts of its sales
 */
public record Receipt(boolean repeated, JsonNode sale) {
    /**
     * Returns how many sales of a batch were already recorded. If an earlier attempt had recorded the whole batch, the
     * result is {@code batchSize}.
     */
    int countAlreadyRecorded(int batchSize) {
        return repeated ? batchSize : sale.path("repeated").asInt();
    }
}

package dev.regente.sales.client.model;

/**
 * A request for one page of sales. A null filter matches all sales.
 *
 * @param from the first day, in ISO format
 * @param to the last day, included, in ISO format
 * @param seller the {@linkplain SalesClient CPF} of the seller
 * @param voided true for only voided sales, false for only the other sales
 * @param limit the maximum number of sales on the page
 * @param after the cursor at which the page begins: the field {@code next} of the server's response for the previous
 *     page, or null for the first page
 */
public record SalesQuery(
        String from, String to, String seller, String store, String chain, Boolean voided, int limit, String after) {
    /** Returns the request for the page that begins at {@code next}. */
    public SalesQuery withCursor(String next) {
        return new SalesQuery(from, to, seller, store, chain, voided, limit, next);
    }

    String toRequestPath() {
        return new QueryStringBuilder("/api/sales")
                .addParameter("from", from)
                .addParameter("to", to)
                .addParameter("seller", seller)
                .addParameter("store", store)
                .addParameter("chain", chain)
                .addParameter("voided", voided)
                .addParameter("limit", limit)
                .addParameter("after", after)
                .toString();
    }
}

package dev.regente.sales.client.model;

/**
 * A request for one page of sales. A null filter matches all sales.
 *
 * @param after the cursor at which the page begins: the field {@code next} of the previous page, or null for the first
 *     page
 */
public record SalesQuery(
        String from, String to, String seller, String store, String chain, Boolean voided, int limit, String after) {
    /** Returns the request for the page that begins at {@code next}. */
    public SalesQuery after(String next) {
        return new SalesQuery(from, to, seller, store, chain, voided, limit, next);
    }

    String toRequestPath() {
        return new Query("/api/sales")
                .with("from", from)
                .with("to", to)
                .with("seller", seller)
                .with("store", store)
                .with("chain", chain)
                .with("voided", voided)
                .with("limit", limit)
                .with("after", after)
                .toString();
    }
}

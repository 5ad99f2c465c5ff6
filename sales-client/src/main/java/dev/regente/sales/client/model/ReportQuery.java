package dev.regente.sales.client.model;

import java.util.Locale;

/**
 * A request for a report on recorded sales. A null filter matches all sales.
 *
 * @param kind the report to compute
 * @param cpf the {@linkplain SalesClient CPF} of the seller
 * @param store the id of the store
 * @param chain the id of the retail chain
 * @param from the first day, in ISO format
 * @param to the last day, included, in ISO format
 */
public record ReportQuery(Kind kind, String cpf, String store, String chain, String from, String to) {
    /** The reports that the server offers. */
    public enum Kind {
        SELLER,
        STORE,
        CHAIN,
        /** The total of the whole sales network, that is, of all chains and stores. */
        NETWORK,
        BEST_SELLER,
        BEST_STORE,
        BEST_CHAIN,
        BY_DAY,
        BY_MONTH,
        PAYMENTS,
        CUSTOMERS;

        /** Returns the name of this report in URLs and on the command line. */
        public String externalName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns whether this report ranks sellers, stores or chains. */
        public boolean isRanking() {
            return this == BEST_SELLER || this == BEST_STORE || this == BEST_CHAIN;
        }

        /** Returns whether this report has one line for each day or month. */
        public boolean isByPeriod() {
            return this == BY_DAY || this == BY_MONTH;
        }

        /** Returns whether this report has one total for each payment method or customer. */
        public boolean isByPaymentOrCustomer() {
            return this == PAYMENTS || this == CUSTOMERS;
        }

        @Override
        public String toString() {
            return externalName();
        }
    }

    /** Creates a request without filters. */
    public static ReportQuery of(Kind kind) {
        return new ReportQuery(kind, null, null, null, null, null);
    }

    String toRequestPath() {
        return new QueryStringBuilder("/api/reports/" + kind.externalName())
                .addParameter(kind == Kind.SELLER ? "cpf" : "seller", cpf)
                .addParameter("store", store)
                .addParameter("chain", chain)
                .addParameter("from", from)
                .addParameter("to", to)
                .toString();
    }
}

package dev.regente.bench.sales;

import java.io.IOException;
import java.time.LocalDate;
import java.util.function.LongFunction;

/**
 * Creates load-test clients that record or import generated sales on the preferred leader of a {@link SalesCluster}.
 */
final class SalesLoadClients {
    /** The amount in cents of each sale built by {@link #buildSaleJson}. */
    static final long CENTS = 1_990;

    private static final String[] STORES = {
        "max-atacado-centro", "max-atacado-sul", "atakadao-norte", "atakadao-leste", "martins-1", "martins-2"
    };
    private static final String[] SELLERS = {"12345678901", "23456789012", "34567890123", "45678901234"};
    private static final LocalDate FIRST = LocalDate.of(2015, 1, 1);

    private SalesLoadClients() {}

    /** Returns the JSON body of a request that records one sale with the given id. */
    static String buildSaleJson(String id) {
        return "{\"id\":\"" + id + "\",\"store\":\"martins-1\",\"amount\":\"19,90\"}";
    }

    /**
     * Returns the JSON body of a request that imports a batch of generated sales. The date advances by one day after
     * every three batches, so that dates ascend as they do in a real sales file.
     *
     * @param id the id of the batch
     * @param number the sequence number of the batch, which determines its date
     * @param sales the number of sales in the batch
     */
    static String buildBatchJson(String id, long number, int sales) {
        LocalDate date = FIRST.plusDays(number / 3 % 4_000);
        StringBuilder text = new StringBuilder("{\"id\":\"" + id + "\",\"sales\":[");
        for (int i = 0; i < sales; i++) {
            int mix = (int) ((number * 31 + i * 7L) & 0x7FFF_FFFF);
            text.append(i == 0 ? "" : ",").append("{\"id\":\"" + id + "-" + i);
            text.append("\",\"seller\":\"").append(SELLERS[mix % SELLERS.length]);
            text.append("\",\"store\":\"").append(STORES[mix % STORES.length]);
            text.append("\",\"amount\":\"" + (1 + mix % 500) + ".90\",\"date\":\"" + date + "\"}");
        }
        return text.append("]}").toString();
    }

    /**
     * Returns a factory of clients that record one sale after another. The ids of the sales begin with the prefix
     * {@code run}.
     */
    static LoadGenerator.ClientFactory createSellers(SalesCluster cluster, String run) throws IOException {
        String token = cluster.logInAsSeller();
        return number -> createPostingClient(
                cluster, token, "/api/sales", next -> buildSaleJson(run + "-" + number + "-" + next));
    }

    /**
     * Returns a factory of clients that import one batch of sales after another. Each batch has {@code batch} sales,
     * and its id begins with the prefix {@code run}.
     */
    static LoadGenerator.ClientFactory createImporters(SalesCluster cluster, String run, int batch) throws IOException {
        String token = cluster.logInAsManager();
        return number -> createPostingClient(
                cluster, token, "/api/batches", next -> buildBatchJson(run + "-" + number + "-" + next, next, batch));
    }

    /**
     * Returns a client with its own connection, whose operation is to send one POST request to {@code path}. {@code
     * bodies} returns the body for the request with the given sequence number. The operation throws unless the server
     * answers with status 201.
     */
    private static LoadGenerator.Client createPostingClient(
            SalesCluster cluster, String token, String path, LongFunction<String> bodies) throws IOException {
        HttpConnection connection = cluster.connectWithoutTimeouts();
        return new LoadGenerator.Client() {
            private long next;

            @Override
            public void runOperation() throws IOException {
                HttpConnection.Answer answer = connection.post(path, token, bodies.apply(next++));
                if (answer.status() != 201) {
                    throw new IOException("answered " + answer.status() + " " + answer.body());
                }
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }
}

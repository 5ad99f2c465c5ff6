package dev.regente.bench.sales;

import java.io.IOException;
import java.time.LocalDate;
import java.util.function.LongFunction;

/** Load-test clients that record or import generated sales on the preferred leader of a {@link SalesCluster}. */
final class SalesLoadClients {
    /** The amount in cents of each sale built by {@link #buildSaleJson}. */
    static final long CENTS = 1_990;

    private static final String[] STORES = {
        "max-atacado-centro", "max-atacado-sul", "atakadao-norte", "atakadao-leste", "martins-1", "martins-2"
    };
    private static final String[] SELLERS = {"12345678901", "23456789012", "34567890123", "45678901234"};
    private static final LocalDate FIRST = LocalDate.of(2015, 1, 1);

    private SalesLoadClients() {}

    /** Returns a sale as the body of a request. */
    static String buildSaleJson(String id) {
        return "{\"id\":\"" + id + "\",\"store\":\"martins-1\",\"amount\":\"19,90\"}";
    }

    /**
     * Returns several sales as the body of a request. The date advances by one day after every three batches, so that
     * dates ascend as they do in a real sales file.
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

    /** Returns clients that record one sale after the other, under ids that begin with {@code run}. */
    static LoadGenerator.Clients createSellers(SalesCluster cluster, String run) throws IOException {
        String token = cluster.logInAsSeller();
        return number -> createPostingClient(
                cluster, token, "/api/sales", next -> buildSaleJson(run + "-" + number + "-" + next));
    }

    /** Returns clients that import one batch after the other. */
    static LoadGenerator.Clients createImporters(SalesCluster cluster, String run, int batch) throws IOException {
        String token = cluster.logInAsManager();
        return number -> createPostingClient(
                cluster, token, "/api/batches", next -> buildBatchJson(run + "-" + number + "-" + next, next, batch));
    }

    /**
     * Returns a client that posts one body after the other on its own connection. The client throws unless the server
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

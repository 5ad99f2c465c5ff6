package dev.regente.cli.demo;

import dev.regente.sales.client.model.RetryPolicy;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.TrustedNodes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The users of the sample data, with invented {@linkplain dev.regente.sales.domain.Cpf CPFs} and a public password. */
final class SampleUsers {
    static final List<String> SELLERS = List.of("12345678901", "23456789012", "34567890123", "45678901234");
    static final String MANAGER = "56789012345";
    static final String PASSWORD = "demo";

    private static final int MAX_ATTEMPTS = 8;

    private SampleUsers() {}

    /** Creates a client that knows all nodes. The client is not logged in yet. */
    static SalesClient newClient(DemoCluster nodes) {
        TrustedNodes all =
                new TrustedNodes(nodes.nodeIds().stream().map(nodes::address).toList());
        return new SalesClient(all, RetryPolicy.withDeadline(Duration.ofSeconds(20)), Locale.ENGLISH, false);
    }

    /**
     * Returns a client that is logged in as the manager. A rejected login is retried, because the account may not exist
     * yet: the first elected leader adds the sample data only after it starts to serve. The number of attempts is kept
     * low, because servers block a CPF after ten failed logins.
     */
    static SalesClient logInManager(DemoCluster nodes, ClusterStatusPoller watch)
            throws SalesException, InterruptedException {
        SalesClient client = newClient(nodes);
        for (int attempt = 1; ; attempt++) {
            try {
                client.login(MANAGER, PASSWORD);
                return client;
            } catch (SalesException e) {
                if (e.status() != 401 || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                watch.pollFor(Duration.ofSeconds(1));
            }
        }
    }
}

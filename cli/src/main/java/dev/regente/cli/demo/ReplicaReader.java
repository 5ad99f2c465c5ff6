package dev.regente.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** Reads each node's local copy of the sales, using a manager's session, so that the demo can compare the replicas. */
class ReplicaReader {
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);

    private final SalesClient manager;
    private final DemoCluster nodes;

    /** The number and the total amount of one seller's sales on one node. */
    record Totals(long count, long cents) {
        /** Returns these totals with one more sale, whose amount is given in cents. */
        Totals plus(long sale) {
            return new Totals(count + 1, cents + sale);
        }
    }

    ReplicaReader(SalesClient manager, DemoCluster nodes) {
        this.manager = manager;
        this.nodes = nodes;
    }

    /** Returns the amount of a sale in cents, or an empty result if the node does not have the sale. */
    Optional<Long> fetchAmountInCents(int node, UUID sale) throws IOException, InterruptedException {
        Optional<JsonNode> copy = fetchJsonFromNode(node, "/api/sales/" + sale + "?stale=true");
        return copy.isEmpty()
                ? Optional.empty()
                : Optional.of(parseCents(copy.get().path("amount")));
    }

    Totals fetchTotals(int node, String cpf) throws IOException, InterruptedException {
        JsonNode report = fetchJsonFromNode(node, "/api/reports/seller?stale=true&cpf=" + cpf)
                .orElseThrow(() -> new IOException("the node does not know the seller " + cpf));
        return new Totals(report.path("count").asLong(-1), parseCents(report.path("total")));
    }

    private Optional<JsonNode> fetchJsonFromNode(int node, String path) throws IOException, InterruptedException {
        try {
            return manager.fetchLocalCopyFrom(nodes.address(node), path, REQUEST_TIMEOUT);
        } catch (SalesException e) {
            throw new IOException(e);
        }
    }

    private static long parseCents(JsonNode amount) throws IOException {
        try {
            return new BigDecimal(amount.asText()).movePointRight(2).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IOException("'" + amount + "' is not a valid amount", e);
        }
    }
}

package dev.regente.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SalesCheckResultTest {
    private static final String ANA = "45678901234";
    private static final Map<String, ReplicaReader.Totals> BEFORE = Map.of(ANA, new ReplicaReader.Totals(3, 560_00));
    private static final List<Integer> NODES = List.of(1, 2);

    private final SaleLedger ledger = new SaleLedger();
    private final FakeCopies copies = new FakeCopies();

    /** The data of both nodes. Tests can damage that of each node. */
    private static final class FakeCopies extends ReplicaReader {
        private final Map<Integer, Map<UUID, Long>> sales =
                new TreeMap<>(Map.of(1, new TreeMap<>(), 2, new TreeMap<>()));
        private final Map<Integer, Totals> totals = new TreeMap<>(Map.of(1, BEFORE.get(ANA), 2, BEFORE.get(ANA)));
        private int silentNode;

        FakeCopies() {
            super(null, null);
        }

        @Override
        Optional<Long> fetchAmountInCents(int node, UUID sale) throws IOException {
            if (node == silentNode) {
                throw new IOException("no answer");
            }
            return Optional.ofNullable(sales.get(node).get(sale));
        }

        @Override
        Totals fetchTotals(int node, String cpf) {
            return totals.get(node);
        }

        void add(int node, UUID id, long cents) {
            sales.get(node).put(id, cents);
            count(node, cents);
        }

        void count(int node, long cents) {
            totals.put(node, totals.get(node).plus(cents));
        }
    }

    private UUID acknowledge(long cents) {
        UUID id = UUID.randomUUID();
        ledger.addAcknowledged(new SaleLedger.Acknowledged(id, ANA, cents, 0, 1, false, "a"));
        return id;
    }

    private SalesCheckResult verdict() throws InterruptedException {
        return SalesCheckResult.checkAllNodes(ledger, BEFORE, NODES, copies, line -> {});
    }

    @Test
    void everySaleOnceOnEveryNodeIsCorrect() throws Exception {
        UUID id = acknowledge(10_00);
        copies.add(1, id, 10_00);
        copies.add(2, id, 10_00);

        assertThat(verdict()).isEqualTo(new SalesCheckResult(0, 0, List.of()));
    }

    @Test
    void saleMissingOnOneNodeIsLost() throws Exception {
        UUID id = acknowledge(10_00);
        copies.add(1, id, 10_00);

        SalesCheckResult verdict = verdict();

        assertThat(verdict.lost()).isEqualTo(1);
        assertThat(verdict.doubled()).isZero();
        assertThat(verdict.faults())
                .contains("lost: node 2 does not have sale " + id + " of 1000 cents")
                .anyMatch(text -> text.startsWith("wrong total: node 2"));
    }

    @Test
    void saleCountedTwiceIsDoubled() throws Exception {
        UUID id = acknowledge(10_00);
        copies.add(1, id, 10_00);
        copies.add(2, id, 10_00);
        copies.count(2, 10_00);

        SalesCheckResult verdict = verdict();

        assertThat(verdict.lost()).isZero();
        assertThat(verdict.doubled()).isEqualTo(1);
        assertThat(verdict.faults())
                .containsExactly("doubled: node 2 counts 5 sales totalling 58000 cents for seller " + ANA
                        + ", but should count 4 sales totalling 57000 cents");
    }

    @Test
    void saleWithOtherAmountIsAltered() throws Exception {
        UUID id = acknowledge(10_00);
        copies.add(1, id, 10_00);
        copies.add(2, id, 9_00);

        assertThat(verdict().faults()).anyMatch(text -> text.startsWith("altered: node 2"));
    }

    @Test
    void unacknowledgedSaleInTotalsIsDoubled() throws Exception {
        copies.add(1, UUID.randomUUID(), 5_00);

        assertThat(verdict().doubled()).isEqualTo(1);
    }

    @Test
    void unresolvedRefusedAndUnreadableSalesAreFaults() throws Exception {
        ledger.addUnresolved(UUID.randomUUID());
        assertThat(verdict().faults()).hasSize(1);

        SaleLedger other = new SaleLedger();
        other.addRefused(UUID.randomUUID(), "the session has ended");
        assertThat(SalesCheckResult.checkAllNodes(other, BEFORE, NODES, copies, line -> {})
                        .faults())
                .hasSize(1);

        SaleLedger third = new SaleLedger();
        third.addAcknowledged(new SaleLedger.Acknowledged(UUID.randomUUID(), ANA, 1, 0, 1, false, "a"));
        copies.silentNode = 2;
        assertThat(SalesCheckResult.checkAllNodes(third, BEFORE, NODES, copies, line -> {})
                        .faults())
                .contains("node 2 could not be checked: no answer");
    }
}

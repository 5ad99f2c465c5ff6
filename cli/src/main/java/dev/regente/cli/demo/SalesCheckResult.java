package dev.regente.cli.demo;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The result of the demo's final check that every node has every acknowledged sale exactly once, with the right amount.
 * The check looks up each sale by its id to detect missing sales. Such a lookup cannot detect duplicates, so the check
 * also verifies that each seller's totals have grown by exactly the acknowledged sales.
 *
 * @param lost the number of sales that are missing on some node
 * @param doubled the largest number of surplus sales on any node
 * @param faults one sentence for each error
 */
record SalesCheckResult(int lost, long doubled, List<String> faults) {
    private static final int MAX_FAULTS = 20;
    private static final long PROGRESS_NANOS = 3_000_000_000L;

    /**
     * Checks every node against the ledger of sales that the clients sent.
     *
     * @param before the totals of each seller before the first sale, equal on all nodes
     * @param progress receives a line for each node, and one every few seconds
     */
    static SalesCheckResult checkAllNodes(
            SaleLedger ledger,
            Map<String, ReplicaReader.Totals> before,
            List<Integer> nodes,
            ReplicaReader copies,
            Consumer<String> progress)
            throws InterruptedException {
        List<String> faults = new ArrayList<>();
        ledger.unresolved().forEach(id -> faults.add("sale " + id + ": no server confirmed whether it was recorded"));
        ledger.refused().forEach(text -> faults.add("refused: sale " + text));
        Map<String, ReplicaReader.Totals> expected = new TreeMap<>(before);
        ledger.acknowledged()
                .forEach(sale -> expected.compute(
                        sale.cpf(),
                        (cpf, had) -> (had == null ? new ReplicaReader.Totals(0, 0) : had).plus(sale.cents())));
        Set<UUID> lost = new TreeSet<>();
        long doubled = 0;
        for (int node : nodes) {
            try {
                lost.addAll(findMissingSales(node, ledger.acknowledged(), copies, faults, progress));
                long surplus = 0;
                for (Map.Entry<String, ReplicaReader.Totals> seller : expected.entrySet()) {
                    surplus += checkTotals(node, seller.getKey(), seller.getValue(), copies, faults);
                }
                doubled = Math.max(doubled, surplus);
            } catch (IOException e) {
                faults.add("node " + node + " could not be checked: " + e.getMessage());
            }
        }
        if (faults.size() > MAX_FAULTS + 1) {
            String more = "and " + (faults.size() - MAX_FAULTS) + " more";
            faults.subList(MAX_FAULTS, faults.size()).clear();
            faults.add(more);
        }
        return new SalesCheckResult(lost.size(), doubled, List.copyOf(faults));
    }

    private static List<UUID> findMissingSales(
            int node,
            List<SaleLedger.Acknowledged> sales,
            ReplicaReader copies,
            List<String> faults,
            Consumer<String> progress)
            throws IOException, InterruptedException {
        List<UUID> missing = new ArrayList<>();
        long reported = System.nanoTime();
        int checked = 0;
        for (SaleLedger.Acknowledged sale : sales) {
            if (!checkSale(node, sale, copies, faults)) {
                missing.add(sale.id());
            }
            checked++;
            if (checked == sales.size() || System.nanoTime() - reported > PROGRESS_NANOS) {
                progress.accept("  node " + node + ": checked " + checked + " of " + sales.size());
                reported = System.nanoTime();
            }
        }
        return missing;
    }

    /**
     * Returns whether the node has the sale. Adds a sentence to {@code faults} if the sale is missing or has the wrong
     * amount.
     */
    private static boolean checkSale(int node, SaleLedger.Acknowledged sale, ReplicaReader copies, List<String> faults)
            throws IOException, InterruptedException {
        Optional<Long> cents = copies.fetchAmountInCents(node, sale.id());
        if (cents.isEmpty()) {
            faults.add("lost: node " + node + " does not have sale " + sale.id() + " of " + sale.cents() + " cents");
        } else if (cents.get() != sale.cents()) {
            faults.add("altered: node " + node + " has sale " + sale.id() + " with " + cents.get()
                    + " cents instead of " + sale.cents());
        }
        return cents.isPresent();
    }

    /**
     * Compares a seller's totals on a node with the expected ones, and adds any difference to {@code faults}. Returns
     * the number of surplus sales; missing sales are not counted.
     */
    private static long checkTotals(
            int node, String cpf, ReplicaReader.Totals want, ReplicaReader copies, List<String> faults)
            throws IOException, InterruptedException {
        ReplicaReader.Totals have = copies.fetchTotals(node, cpf);
        if (!have.equals(want)) {
            String word = have.count() > want.count() ? "doubled" : "wrong total";
            faults.add(word + ": node " + node + " counts " + have.count() + " sales totalling " + have.cents()
                    + " cents for seller " + cpf + ", but should count " + want.count() + " sales totalling "
                    + want.cents() + " cents");
        }
        return Math.max(0, have.count() - want.count());
    }
}

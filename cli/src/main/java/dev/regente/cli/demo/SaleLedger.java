package dev.regente.cli.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Records the sales that clients sent and the answers that they received, so that the cluster's data can be checked
 * against them. Thread-safe.
 */
final class SaleLedger {
    /**
     * An acknowledged sale.
     *
     * @param cpf the seller's CPF
     * @param repeated whether the sale was acknowledged only after a retry
     * @param node the address of the node that answered
     */
    record Acknowledged(
            UUID id, String cpf, long cents, long sentNanos, long acknowledgedNanos, boolean repeated, String node) {}

    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final List<String> refused = new ArrayList<>();
    private final List<UUID> unresolved = new ArrayList<>();

    synchronized void addAcknowledged(Acknowledged sale) {
        acknowledged.add(sale);
    }

    /** Adds a sale that was certainly not recorded. */
    synchronized void addRefused(UUID id, String why) {
        refused.add(id + ": " + why);
    }

    /** Adds a sale whose outcome was still unknown at the end. */
    synchronized void addUnresolved(UUID id) {
        unresolved.add(id);
    }

    synchronized List<Acknowledged> acknowledged() {
        return List.copyOf(acknowledged);
    }

    synchronized List<String> refused() {
        return List.copyOf(refused);
    }

    synchronized List<UUID> unresolved() {
        return List.copyOf(unresolved);
    }
}

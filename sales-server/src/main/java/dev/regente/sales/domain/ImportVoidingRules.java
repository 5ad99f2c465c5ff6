package dev.regente.sales.domain;

import dev.regente.sales.domain.Decision.Declined;
import dev.regente.sales.domain.Decision.Reason;
import java.util.List;
import java.util.Optional;

/**
 * The rules of {@link SalesMachine} for voiding and restoring all sales that were imported from one file. Each command
 * changes a limited number of sales, so that no log entry blocks a node for long. A sale that was voided on its own,
 * rather than with its import, stays voided when the import is restored.
 */
public record ImportVoidingRules(SalesState state) {
    /** The maximum number of sales that one command changes. */
    public static final int STEP = 2000;

    /** Records that these sales belong to an import, and creates the import if this is its first batch. */
    static void assignSalesToImport(
            SalesState state, Command.RecordBatch batch, Command.ImportSource source, List<Sale> sales) {
        if (state.findImport(source.id()).isEmpty()) {
            state.put(
                    new SalesState.Import(source.id(), source.file(), batch.by(), batch.atMillis(), Optional.empty()));
        }
        if (!sales.isEmpty()) {
            state.addToImport(
                    source.id(),
                    sales.size(),
                    sales.stream().mapToLong(Sale::cents).sum());
        }
    }

    Decision voidNextSales(long index, Command.VoidImport command) {
        Optional<Declined> refusal = findReasonToDecline(command.source(), command.by());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        SalesState.Import imported = state.findImport(command.source()).orElseThrow();
        // Voiding a large import takes several commands. All of them mark their sales with the user, reason and time of
        // the first command, so that restoring the import can find exactly those sales.
        Sale.Voiding by = imported.voided().orElse(command.by());
        if (imported.voided().isEmpty()) {
            state.put(new SalesState.Import(
                    imported.id(), imported.file(), imported.by(), imported.atMillis(), Optional.of(by)));
            state.appendAudit(new SalesState.Audit(index, "void-import", imported.id(), by));
        }
        List<Sale> next = state.listImportSales(imported.id(), Optional.empty(), STEP + 1);
        List<Sale> changed = next.subList(0, Math.min(STEP, next.size()));
        changed.forEach(sale -> state.markVoid(sale.withVoiding(by)));
        return new Decision.ImportChanged(imported.id(), changed.size(), next.size() > STEP);
    }

    Decision restoreNextSales(long index, Command.RestoreImport command) {
        Optional<Declined> refusal = findReasonToDecline(command.source(), command.by());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        SalesState.Import imported = state.findImport(command.source()).orElseThrow();
        if (imported.voided().isEmpty()) {
            return new Decision.ImportChanged(imported.id(), 0, false);
        }
        List<Sale> next = state.listImportSales(imported.id(), imported.voided(), STEP + 1);
        List<Sale> changed = next.subList(0, Math.min(STEP, next.size()));
        changed.forEach(state::markValid);
        boolean more = next.size() > STEP;
        if (!more) {
            state.put(new SalesState.Import(
                    imported.id(), imported.file(), imported.by(), imported.atMillis(), Optional.empty()));
            state.appendAudit(new SalesState.Audit(index, "restore-import", imported.id(), command.by()));
        }
        return new Decision.ImportChanged(imported.id(), changed.size(), more);
    }

    private Optional<Declined> findReasonToDecline(String id, Sale.Voiding by) {
        if (!state.isManager(by.by())) {
            return Optional.of(new Declined(Reason.NOT_A_MANAGER, "only a manager may void or restore an import"));
        }
        return state.findImport(id).isPresent()
                ? Optional.empty()
                : Optional.of(new Declined(Reason.UNKNOWN_IMPORT, "there is no import " + id));
    }
}

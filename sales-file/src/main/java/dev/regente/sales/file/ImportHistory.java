package dev.regente.sales.file;

import dev.regente.sales.file.RecordedSales.Import;
import dev.regente.sales.file.RecordedSales.StoreDays;
import dev.regente.sales.file.id.SuccessorId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The earlier imports of one file. The first has the file's own id, and each further one the {@linkplain
 * SuccessorId#ofImport successor} of the id before it.
 *
 * @param nextId the import that gets the file's sales now: the first that is new, or neither voided nor another user's
 * @param lastVoidedId the last voided import before that one
 * @param isVoided whether there are imports, and all of them are voided
 * @param days where the sales of these imports are
 */
record ImportHistory(UUID nextId, Optional<UUID> lastVoidedId, boolean isVoided, List<StoreDays> days) {
    static final int MAX_IMPORTS = 1_000;

    static <E extends Exception> ImportHistory read(RecordedSales<E> recorded, UUID first) throws E {
        List<StoreDays> days = new ArrayList<>();
        UUID id = first;
        UUID lastVoided = null;
        boolean hasValidImport = false;
        for (int count = 0; count < MAX_IMPORTS; count++) {
            Import found = recorded.findImport(id.toString()).orElse(null);
            if (found == null) {
                break;
            }
            days.addAll(found.days());
            hasValidImport |= !found.isVoided();
            if (found.isVisible() && !found.isVoided()) {
                break;
            }
            lastVoided = found.isVoided() ? id : lastVoided;
            id = SuccessorId.ofImport(id.toString());
        }
        return new ImportHistory(id, Optional.ofNullable(lastVoided), lastVoided != null && !hasValidImport, days);
    }

    /**
     * Returns where the imports are that recorded voided sales with these ids, or with their successors. A file in which
     * the store or the dates were corrected is another file, and only its ids lead to the import that it replaces.
     */
    static <E extends Exception> List<StoreDays> findDaysOfReplacedImports(
            RecordedSales<E> recorded, List<String> saleIds) throws E {
        Set<String> imports = new HashSet<>();
        for (String id : saleIds) {
            for (int generation = 0; generation < MAX_IMPORTS; generation++) {
                Optional<String> found = recorded.findImportOfVoidedSale(SuccessorId.ofLine(id, generation));
                if (found.isEmpty()) {
                    break;
                }
                imports.add(found.get());
            }
        }
        List<StoreDays> days = new ArrayList<>();
        for (String id : imports) {
            recorded.findImport(id).ifPresent(found -> days.addAll(found.days()));
        }
        return days;
    }
}

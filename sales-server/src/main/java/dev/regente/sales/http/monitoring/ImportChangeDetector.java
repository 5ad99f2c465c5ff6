package dev.regente.sales.http.monitoring;

import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Period;

/**
 * Notices for one event stream that sales were voided or restored with their import. The audit trail has only one
 * record for the many steps of a large import, so the number of valid sales is compared too. Not thread-safe.
 */
final class ImportChangeDetector {
    private record Mark(long entry, long lastSequenceNumber, long validSales) {
        Mark(SalesView view) {
            this(
                    view.appliedIndex(),
                    view.queryLastSequenceNumber(),
                    view.sumAllSales(Period.ALWAYS).count());
        }
    }

    private Mark seen;
    private boolean hasMissedChange;

    ImportChangeDetector(SalesView view, EventId from) {
        seen = new Mark(view);
        hasMissedChange = from.entry() != EventId.UNKNOWN && hasRecordAfter(view, from.entry());
    }

    /** Returns whether an import has changed since the last call, or since the position at which the stream began. */
    boolean detectChange(SalesView view) {
        boolean hasChanged = hasMissedChange;
        if (view.appliedIndex() != seen.entry()) {
            Mark now = new Mark(view);
            long announced = view.countSalesBetween(seen.lastSequenceNumber(), now.lastSequenceNumber())
                    - view.countAuditRecordsAfter(seen.entry(), "void-sale");
            hasChanged |= now.validSales() != seen.validSales() + announced || hasRecordAfter(view, seen.entry());
            seen = now;
        }
        hasMissedChange = false;
        return hasChanged;
    }

    private static boolean hasRecordAfter(SalesView view, long entry) {
        return view.countAuditRecordsAfter(entry, "void-import") + view.countAuditRecordsAfter(entry, "restore-import")
                > 0;
    }
}

package dev.regente.sales.log;

import dev.regente.sales.replica.ReplicaLog;

/** Follows the size of the log, and tells when to compact it. Thread-safe. */
final class CompactionTrigger {
    private final long maxEntries;
    private final long maxBytes;
    private long entries;
    private long bytes;

    CompactionTrigger(long maxEntries, long maxBytes) {
        this.maxEntries = maxEntries;
        this.maxBytes = maxBytes;
    }

    /** Continues from the real size of the log. Call it on the thread that owns the log. */
    synchronized void measure(ReplicaLog log) {
        entries = log.lastIndex() - log.base().index();
        bytes = log.sizeBytes();
    }

    /**
     * Continues from what a compaction has kept. That counts for at most half a threshold, because a log that cannot
     * shrink would otherwise be rewritten for each new entry.
     */
    synchronized void measureAfterCompaction(ReplicaLog log) {
        measure(log);
        entries = Math.min(entries, maxEntries / 2);
        bytes = Math.min(bytes, maxBytes / 2);
    }

    synchronized void addEntry(long entryBytes) {
        entries++;
        bytes += entryBytes;
    }

    /** Returns whether the log has reached a threshold. If so, the count begins anew. */
    synchronized boolean resetIfDue() {
        boolean isDue = entries >= maxEntries || bytes >= maxBytes;
        if (isDue) {
            entries = 0;
            bytes = 0;
        }
        return isDue;
    }
}

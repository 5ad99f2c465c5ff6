package dev.regente.sales.log;

import java.io.File;

/** Decides whether a snapshot fits into a data directory, beside the log and the database, which go on growing. */
record SnapshotSpace(File directory) {
    private static final long MAX_RESERVE_BYTES = 64_000_000;

    /**
     * Returns how many bytes are missing to write the rest of a snapshot and keep a reserve; 0 if it fits, or if the
     * file system reports no size.
     */
    long findMissingBytes(long restBytes, long totalBytes) {
        return findMissingBytes(restBytes + Math.min(totalBytes, MAX_RESERVE_BYTES));
    }

    private long findMissingBytes(long bytes) {
        return directory.getTotalSpace() <= 0 ? 0 : Math.max(0, bytes - directory.getUsableSpace());
    }

    /** Returns whether half of the reserve beside a written snapshot is used up. */
    boolean isRunningOut(long totalBytes) {
        return findMissingBytes(Math.min(totalBytes, MAX_RESERVE_BYTES) / 2) > 0;
    }

    static String describe(long missingBytes) {
        return (missingBytes + 999_999) / 1_000_000 + " MB more free space";
    }
}

package dev.regente.sales.table;

import java.time.Duration;

/**
 * The limits on memory and time for reading one file.
 *
 * @param lines the maximum number of lines, including empty ones
 * @param unpackedBytes the maximum uncompressed size of the files inside an Excel workbook, which is a ZIP archive. The
 *     same limit applies to the total length of the texts of all cells
 * @param keptBytes the maximum size of the parts of a workbook that are kept in memory: its shared strings, formulas
 *     and formats
 * @param deadlineNanos the value of {@link System#nanoTime} after which reading is aborted
 */
public record FileReadLimits(int lines, long unpackedBytes, long keptBytes, long deadlineNanos) {
    /** The estimated heap usage in bytes for each line of a file. An import keeps several hashes per line in memory. */
    private static final int HEAP_PER_LINE = 50;

    /** Returns the limits for a user's own file, which may use the whole heap and has no deadline. */
    public static FileReadLimits forLocalFile() {
        long heap = Runtime.getRuntime().maxMemory();
        int lines = (int) Math.min(heap / HEAP_PER_LINE, 100_000_000);
        return new FileReadLimits(lines, 2L << 30, heap / 2, System.nanoTime() + Long.MAX_VALUE / 2);
    }

    /** Returns the limits for an upload that must be read within {@code time} from now. */
    public static FileReadLimits forUpload(Duration time) {
        return new FileReadLimits(20_000, 32L << 20, 24L << 20, System.nanoTime() + time.toNanos());
    }

    /**
     * Throws if the deadline has passed. Readers call this for every line, so that no thread keeps working after a
     * timeout.
     */
    public void checkDeadline() throws UnusableFileException {
        if (System.nanoTime() - deadlineNanos >= 0) {
            throw new UnusableFileException("file-too-slow");
        }
    }

    /** Throws if the line count exceeds the limit or the deadline has passed. */
    void checkLineCountAndDeadline(int count) throws UnusableFileException {
        if (count > lines) {
            throw new UnusableFileException("file-too-long", String.valueOf(lines));
        }
        checkDeadline();
    }

    /**
     * Throws if {@code amount}, which is a size or count found in a workbook, exceeds {@code limit}.
     *
     * @param what the name of the limit, used in JSON output and as a message key
     */
    static void checkWithinLimit(String what, long amount, long limit) throws UnusableFileException {
        if (amount > limit) {
            throw new UnusableFileException("file-too-large", what, String.valueOf(limit));
        }
    }
}

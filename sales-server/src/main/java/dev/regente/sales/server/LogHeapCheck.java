package dev.regente.sales.server;

import dev.regente.election.Attachment;
import dev.regente.sales.replica.ReplicaLog;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Refuses a start that would end with an {@code OutOfMemoryError}, because the log is loaded whole. Releases up to 0.7
 * let the log grow without limit if the node was restarted often.
 */
final class LogHeapCheck {
    private static final long MEGABYTE = 1024 * 1024;

    private LogHeapCheck() {}

    /** Throws if the log in this data directory needs more than three quarters of the heap. */
    static void check(Path data, long heapBytes) throws StartException {
        long needed;
        try {
            needed = Attachment.estimateHeapBytes(data, "replica", ReplicaLog.STORE);
        } catch (IOException e) {
            // A new node has no log. An unreadable one is reported when it is opened.
            return;
        }

        if (needed > heapBytes / 4 * 3) {
            throw new StartException(
                    "the log in " + data + " needs about " + needed / MEGABYTE + " MB, more than 75 % of a heap of "
                            + heapBytes / MEGABYTE + " MB. Nothing is lost: start this node once with"
                            + " REGENTE_JAVA_OPTS=-Xmx" + (needed * 3 / 2 / MEGABYTE + 256)
                            + "m. It then compacts the log, and the default heap is enough again",
                    null);
        }
    }
}

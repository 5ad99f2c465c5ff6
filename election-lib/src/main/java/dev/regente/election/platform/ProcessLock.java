package dev.regente.election.platform;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Locks of the operating system on open files. A lock ends when its channel is closed or the process ends. The caller
 * must have the {@link JvmLock} of the file, so that no other code of this process opens and closes it.
 */
public final class ProcessLock {
    /** The range of bytes to lock. On Windows other processes cannot read locked bytes. */
    public enum Range {
        /** All bytes, for files that serve only as locks. */
        ALL(0, Long.MAX_VALUE),
        /** One byte beyond the end of any file, for files with data. */
        BEYOND_DATA(1L << 62, 1);

        private final long position;
        private final long size;

        Range(long position, long size) {
            this.position = position;
            this.size = size;
        }
    }

    private static final Log LOG = Log.of(ProcessLock.class);

    /**
     * Files that other code of this process has locked without a {@link JvmLock}.
     * They stay open, because closing them would end those locks.
     */
    private static final ConcurrentMap<Path, FileChannel> FOREIGN = new ConcurrentHashMap<>();

    private ProcessLock() {}

    /**
     * Opens a file and locks it.
     *
     * @return the file, locked until it is closed; null if it is already locked
     */
    public static FileChannel tryOpen(Path file, Range range, OpenOption... how) throws IOException {
        FileChannel known = FOREIGN.remove(file);
        FileChannel channel = known == null ? FileChannel.open(file, how) : known;
        boolean keep = false;
        try {
            keep = channel.tryLock(range.position, range.size, false) != null;
            return keep ? channel : null;
        } catch (OverlappingFileLockException e) {
            LOG.debug("{} is locked within this process", file, e);
            FOREIGN.put(file, channel);
            keep = true;
            return null;
        } finally {
            if (!keep) {
                channel.close();
            }
        }
    }

    /**
     * Locks a whole file if nobody else has locked it, and returns whether it did. The lock ends when the file is
     * closed.
     */
    @SuppressWarnings("resource") // the lock ends with the channel
    public static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false; // other code of this process has locked it
        }
    }
}

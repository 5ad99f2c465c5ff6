package dev.regente.election.platform;

import dev.regente.election.kernel.Value;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * The base of the stores that keep their records (saved values) in one file of a data directory. The file is read once,
 * when it is opened. After a write has failed, no more writes are accepted.
 */
abstract class StoreFile implements Store {
    final Path file;
    FileChannel channel;
    /** The value of {@link Store#copyId}, which the data directory sets. */
    long copy;

    /** Detects whether the file that {@code channel} writes to has been deleted or replaced. */
    WatchedFile watched;

    private List<Value> restored = List.of();
    private boolean failed;

    StoreFile(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
        this.watched = WatchedFile.of(file);
    }

    /** Reads the records of the file, and makes sure that they are on the disk. */
    abstract List<Value> load() throws IOException, StorageException;

    /** Writes these records. They are durable when the method returns. */
    abstract void write(List<Value> records) throws IOException, StorageException;

    /** Loads the records for {@link #takeRestored}, and closes the file if that fails. */
    final void loadOrClose() throws StorageException {
        boolean loaded = false;
        try {
            restored = load();
            loaded = true;
        } catch (IOException e) {
            throw new StorageException("cannot read " + file, e);
        } finally {
            if (!loaded) {
                close();
            }
        }
    }

    @Override
    public List<Value> takeRestored() {
        List<Value> taken = restored;
        restored = List.of();
        return taken;
    }

    @Override
    public void append(List<Value> records) throws StorageException {
        if (failed) {
            throw new StorageException(
                    "an earlier write to " + file + " failed: no further writes are accepted until the node restarts");
        }
        // The flag is set before the write and cleared after it, so that any exception leaves the store failed.
        failed = true;
        try {
            write(records);
        } catch (IOException e) {
            throw new StorageException("cannot write " + file, e);
        }
        failed = false;
    }

    @Override
    public long copyId() {
        return copy;
    }

    @Override
    public void close() {
        FileBytes.close(channel);
    }
}

package dev.regente.election.storage;

import dev.regente.election.kernel.Value;
import java.util.List;

/**
 * Keeps the last record in memory, and reports every record as durable. For nodes without a disk, which forget their votes when
 * they stop. An election that is closed and opened again in one process must still know its votes, because to the other nodes it
 * is the same one.
 */
public final class MemoryStore implements Store {
    /** Written by the disk thread, read by the event loop. */
    private volatile List<Value> last = List.of();

    @Override
    public List<Value> takeRestored() {
        return last;
    }

    @Override
    public void append(List<Value> records) {
        if (!records.isEmpty()) {
            last = List.of(records.get(records.size() - 1));
        }
    }

    @Override
    public void close() {}
}

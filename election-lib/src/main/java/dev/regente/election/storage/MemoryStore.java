package dev.regente.election.storage;

import dev.regente.election.kernel.Value;
import java.util.List;

/**
 * A store for nodes without a data directory, which forget their votes when they stop. It keeps the last record (saved
 * state) in memory, and reports every record as durable. The record is needed when an election is closed and reopened
 * in the same process, because the other nodes expect this node to remember its votes.
 */
public final class MemoryStore implements Store {
    /** Written by the disk thread, read by the event loop. */
    private volatile List<Value> last = List.of();

    /** Returns the last record that was appended, if there is one. */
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

package dev.regente.election.platform;

import dev.regente.election.kernel.Value;
import java.util.List;

/**
 * A store for nodes without a data directory. It reports every record (saved state) as durable, but keeps only the last
 * one, in memory. Such a node therefore forgets its votes when its process stops. The last record is needed when
 * an election is closed and reopened in the same process, because the other nodes then expect this node to remember its
 * votes.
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

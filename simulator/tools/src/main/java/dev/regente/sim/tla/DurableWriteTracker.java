package dev.regente.sim.tla;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Value;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.election.ElectionProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Tracks which writes to a node's store (a log on its disk) have become durable. When a run is validated against a TLA+
 * model, a write counts as a step only at the moment when it becomes durable. Usually that is when the node is told
 * that the write has completed. If the node crashes first and the write is on its disk afterwards, it is the moment of
 * the crash. A write that is lost in a crash is treated as if it never happened.
 */
final class DurableWriteTracker {
    private final String store;
    private final List<Occurrence.Written> pending = new ArrayList<>();
    private Value last;

    DurableWriteTracker(String store) {
        this.store = store;
    }

    /** Processes the node's next event, and returns the records that became durable with it, oldest first. */
    List<Value> collectNewlyDurable(Occurrence o, World world) {
        int count = 0;
        if (o.event() instanceof Event.Durable<?> durable) {
            count = (int) pending.stream()
                    .filter(write -> write.ticket() <= durable.ticket())
                    .count();
        } else if (o.kind() == Occurrence.Kind.CRASHED || o.kind() == Occurrence.Kind.STARTED) {
            count = countSurvivingWrites(world.disk(o.node()).durable(ElectionProgram.PART, store));
        }
        List<Value> records =
                pending.stream().limit(count).map(Occurrence.Written::record).toList();
        pending.subList(0, o.kind() == Occurrence.Kind.CRASHED ? pending.size() : count)
                .clear();
        pending.addAll(o.written());
        last = count == 0 ? last : records.get(count - 1);
        return records;
    }

    private int countSurvivingWrites(List<Value> disk) {
        Value found = disk.isEmpty() ? null : disk.get(disk.size() - 1);
        if (Objects.equals(found, last)) {
            return 0;
        }
        int at = found == null
                ? -1
                : pending.stream().map(Occurrence.Written::record).toList().indexOf(found);
        if (at < 0) {
            throw new TlaTraceRecorder.UnsupportedByModelException(
                    "a disk lost a record that was already synced, which the TLA+ model cannot represent");
        }
        return at + 1;
    }
}

package dev.regente.labs;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives a student's class one object for each node id and each text. So a comparison with {@code ==} has the same result
 * whether an event comes from a simulator in this JVM or over the {@link Wire}, as in a hidden test.
 */
final class Identities {
    private final Map<NodeId, NodeId> ids = new ConcurrentHashMap<>(); // looked up, never iterated

    private NodeId of(NodeId id) {
        return id == null ? null : ids.computeIfAbsent(id, same -> NodeId.of(same.number()));
    }

    private List<NodeId> of(List<NodeId> nodes) {
        return nodes.stream().map(this::of).toList();
    }

    Setting of(Setting setting) {
        Map<String, String> settings = new TreeMap<>();
        setting.settings().forEach((key, value) -> settings.put(key.intern(), value.intern()));
        return new Setting(
                of(setting.self()),
                of(setting.nodes()),
                setting.index(),
                setting.starts(),
                setting.restarted(),
                of(setting.initialLeader()),
                setting.timeoutNanos(),
                setting.heartbeatNanos(),
                settings,
                of(setting.neighbours()));
    }

    Event<Object> of(Event<Object> event) {
        if (event instanceof Event.Received<Object> received) {
            return new Event.Received<>(of(received.from()), received.message());
        } else if (event instanceof Event.TimerFired<Object> fired) {
            return new Event.TimerFired<>(fired.timer().intern());
        } else if (event instanceof Event.LinkUp<Object> up) {
            return new Event.LinkUp<>(of(up.peer()));
        } else if (event instanceof Event.LinkDown<Object> down) {
            return new Event.LinkDown<>(of(down.peer()));
        } else if (event instanceof Event.Started<Object> started) {
            Map<String, List<Value>> stores = new TreeMap<>(started.restored().stores());
            stores.replaceAll(
                    (name, records) -> records.stream().map(Identities::of).toList());
            return new Event.Started<>(new Restored(stores), started.identity());
        }
        return event;
    }

    static Value of(Value value) {
        if (value instanceof Value.Text text && text.value() != null) {
            return Value.of(text.value().intern());
        } else if (value instanceof Value.Seq seq) {
            return Value.seq(seq.items(), Identities::of);
        } else if (value instanceof Value.Rec rec) {
            Map<String, Value> fields = new TreeMap<>(rec.fields());
            fields.replaceAll((name, field) -> of(field));
            return new Value.Rec(rec.name().intern(), fields);
        }
        return value;
    }
}

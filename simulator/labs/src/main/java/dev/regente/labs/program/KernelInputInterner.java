package dev.regente.labs.program;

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
 * Interns the node ids and strings that are passed to a student's class, so that equal values are the same object. Some
 * students compare these values with {@code ==}. Without interning, such a solution could behave differently when the
 * simulator runs in this JVM than when it runs in the grader's JVM and the values are deserialized, as in a hidden
 * test, or over TCP.
 */
public final class KernelInputInterner {
    // This collection is used only for lookups, so its undefined order cannot affect results.
    private final Map<NodeId, NodeId> ids = new ConcurrentHashMap<>();

    /** Interns a field of a decoded message if it is a node id or a string. */
    public Object internField(Object field) {
        if (field instanceof NodeId id) {
            return intern(id);
        }
        return field instanceof String text ? text.intern() : field;
    }

    private NodeId intern(NodeId id) {
        return id == null ? null : ids.computeIfAbsent(id, same -> NodeId.of(same.number()));
    }

    private List<NodeId> intern(List<NodeId> nodes) {
        return nodes.stream().map(this::intern).toList();
    }

    Setting intern(Setting setting) {
        Map<String, String> settings = new TreeMap<>();
        setting.settings().forEach((key, value) -> settings.put(key.intern(), value.intern()));
        return new Setting(
                intern(setting.self()),
                intern(setting.nodes()),
                setting.index(),
                setting.starts(),
                setting.restarted(),
                intern(setting.initialLeader()),
                setting.timeoutNanos(),
                setting.heartbeatNanos(),
                settings,
                intern(setting.neighbours()));
    }

    Event<Object> intern(Event<Object> event) {
        if (event instanceof Event.Received<Object> received) {
            return new Event.Received<>(intern(received.from()), received.message());
        } else if (event instanceof Event.TimerFired<Object> fired) {
            return new Event.TimerFired<>(fired.timer().intern());
        } else if (event instanceof Event.LinkUp<Object> up) {
            return new Event.LinkUp<>(intern(up.peer()));
        } else if (event instanceof Event.LinkDown<Object> down) {
            return new Event.LinkDown<>(intern(down.peer()));
        } else if (event instanceof Event.Started<Object> started) {
            Map<String, List<Value>> stores = new TreeMap<>(started.restored().stores());
            stores.replaceAll((name, records) ->
                    records.stream().map(KernelInputInterner::intern).toList());
            return new Event.Started<>(new Restored(stores), started.identity());
        }
        return event;
    }

    static Value intern(Value value) {
        if (value instanceof Value.Text text && text.value() != null) {
            return Value.of(text.value().intern());
        } else if (value instanceof Value.Seq seq) {
            return Value.seq(seq.items(), KernelInputInterner::intern);
        } else if (value instanceof Value.Rec rec) {
            Map<String, Value> fields = new TreeMap<>(rec.fields());
            fields.replaceAll((name, field) -> intern(field));
            return new Value.Rec(rec.name().intern(), fields);
        }
        return value;
    }
}

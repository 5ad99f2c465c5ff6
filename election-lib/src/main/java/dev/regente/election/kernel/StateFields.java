package dev.regente.election.kernel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Saves and restores the state of a kernel, so that a single method that lists the kernel's fields serves both
 * {@link Kernel#save} and {@link Kernel#restore}. When saving, each method stores the value and returns it; when
 * restoring, it returns the stored value:
 *
 * <pre>
 *   private void fields(StateFields state) {
 *       term = state.number("term", term);
 *       leader = state.node("leader", leader);
 *       state.nodes("granted", granted);
 *   }
 *
 *   public Value save() { return StateFields.save("candidate", this::fields); }
 *   public void restore(Value value) { StateFields.restore(value, this::fields); }
 * </pre>
 */
public final class StateFields {
    private final SortedFields.Builder kept = new SortedFields.Builder();
    /** The saved state, or null when saving. */
    private final Value.@Nullable Rec state;

    /** Lists the fields of one object, so that they can be saved or restored. */
    @FunctionalInterface
    public interface Part {
        /** Calls a method of {@code state} for each field. */
        void fields(StateFields state);
    }

    private StateFields(Value.@Nullable Rec state) {
        this.state = state;
    }

    /** Saves the fields of {@code part} as a record named {@code name}. */
    public static Value.Rec save(String name, Part part) {
        StateFields fields = new StateFields(null);
        part.fields(fields);
        return new Value.Rec(name, fields.kept.build());
    }

    /** Restores the fields of {@code part} from {@code saved}. */
    public static void restore(Value saved, Part part) {
        part.fields(new StateFields((Value.Rec) saved));
    }

    /** Returns whether the state is being saved; otherwise it is being restored. */
    public boolean saving() {
        return state == null;
    }

    /**
     * Returns whether to save or restore an optional field, which a saved state may lack. When saving, returns {@code
     * isSet}; when restoring, returns whether the saved state has the field.
     *
     * <p>A field that is rarely set can be optional, which keeps the usual state small.
     */
    public boolean optional(String name, boolean isSet) {
        return saving() ? isSet : state.has(name);
    }

    /** Returns whether the saved state has the field {@code name}. Call this only when restoring. */
    public boolean has(String name) {
        return state.has(name);
    }

    /** Saves or restores a number. */
    public long number(String name, long value) {
        return saving() ? storeField(name, new Value.Num(value), value) : state.num(name);
    }

    /** Saves or restores a whole number of 32 bits. */
    public int integer(String name, int value) {
        return saving() ? storeField(name, new Value.Num(value), value) : state.integer(name);
    }

    /** Saves or restores a boolean. */
    public boolean flag(String name, boolean value) {
        return saving() ? storeField(name, new Value.Num(value ? 1 : 0), value) : state.flag(name);
    }

    /** Saves or restores a string, which must not be null. */
    public String text(String name, String value) {
        return saving() ? storeField(name, new Value.Text(value), value) : state.text(name);
    }

    /** Saves or restores a node or null. */
    public @Nullable NodeId node(String name, @Nullable NodeId value) {
        return saving() ? storeField(name, new Value.Num(value == null ? 0 : value.number()), value) : state.node(name);
    }

    /** Saves or restores a constant of an enum, by its name. */
    public <E extends Enum<E>> E constant(String name, E value) {
        return saving()
                ? storeField(name, new Value.Text(value.name()), value)
                : Enum.valueOf(value.getDeclaringClass(), state.text(name));
    }

    /** Saves or restores any other immutable object. */
    public <T extends @Nullable Object> T value(
            String name, T value, Function<T, Value> toValue, Function<Value, T> fromValue) {
        return saving() ? storeField(name, toValue.apply(value), value) : fromValue.apply(state.get(name));
    }

    /** Saves or restores the fields of an object. The object itself is not replaced. */
    public void part(String name, Part part) {
        if (saving()) {
            storeField(name, save(name, part), part);
        } else {
            restore(state.get(name), part);
        }
    }

    /** Saves or restores a collection of nodes, which is filled anew when restored. */
    public void nodes(String name, Collection<NodeId> nodes) {
        if (saving()) {
            storeField(name, Value.nodes(nodes), nodes);
        } else {
            nodes.clear();
            nodes.addAll(state.nodes(name));
        }
    }

    /** Saves or restores a collection of immutable objects, which is filled anew when restored. */
    public <T> void items(
            String name, Collection<T> items, Function<T, Value> toValue, Function<Value.Rec, T> fromValue) {
        if (saving()) {
            storeField(name, Value.seq(items, toValue), items);
        } else {
            items.clear();
            state.seq(name).forEach(each -> items.add(fromValue.apply((Value.Rec) each)));
        }
    }

    /**
     * Saves or restores a map. Only its values are saved; when restoring, {@code key} computes the key of each value.
     */
    public <K, T> void values(
            String name,
            Map<K, T> map,
            Function<T, Value> toValue,
            Function<Value.Rec, T> fromValue,
            Function<T, K> key) {
        List<T> all = new ArrayList<>(map.values());
        items(name, all, toValue, fromValue);
        if (!saving()) {
            map.clear();
            all.forEach(each -> map.put(key.apply(each), each));
        }
    }

    /**
     * Saves or restores a map from nodes to values. Each entry is saved as one record, which has the node in its field
     * {@code node}.
     *
     * @param name the name of the field that holds the whole map
     * @param item the name of each entry's record
     * @param fill adds the fields of a value to its record
     * @param fromValue reads a value back from its record
     */
    public <T> void byNode(
            String name,
            String item,
            Map<NodeId, T> map,
            BiFunction<Value.Rec, T, Value.Rec> fill,
            Function<Value.Rec, T> fromValue) {
        if (saving()) {
            Value.Rec empty = Value.rec(item);
            storeField(
                    name,
                    Value.seq(map.entrySet(), e -> fill.apply(empty.with("node", e.getKey()), e.getValue())),
                    map);
        } else {
            map.clear();
            state.seq(name)
                    .forEach(each -> map.put(((Value.Rec) each).node("node"), fromValue.apply((Value.Rec) each)));
        }
    }

    /**
     * Saves or restores a map from nodes to numbers. Each entry is saved as a record named {@code item}, which has the
     * number in the field that {@code field} names.
     */
    public void byNode(String name, String item, String field, Map<NodeId, Long> map) {
        byNode(name, item, map, (rec, number) -> rec.with(field, number), rec -> rec.num(field));
    }

    /** Stores {@code value} as the field {@code name}, and returns {@code given} unchanged. */
    private <T extends @Nullable Object> T storeField(String name, Value value, T given) {
        kept.put(name, value);
        return given;
    }
}

package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;

/**
 * Computes a 64-bit hash of an object's content that is the same in every JVM. {@code hashCode} cannot be used for
 * this, because the hash code of an enum constant differs from one JVM launch to the next. Supports records, enums,
 * numbers, strings, lists, sets, maps, arrays and {@link Value}; other objects are hashed by their {@code toString()}.
 */
public final class StableHash {
    private static final long COLLECTION = 0x7365L;
    private static final long NUM = ofText("Num");
    private static final long TEXT = ofText("Text");
    private static final long SEQ = ofText("Seq");
    private static final long REC = ofText("Rec");

    /**
     * Caches, for each record class, how to hash its records. The map is replaced by a copy on each change. If two
     * threads do so at once and an entry is lost, that entry is simply computed again.
     */
    private static volatile Map<Class<?>, RecordHasher> shapes = Map.of();

    /**
     * The installed record readers. They are loaded only once, because each search by the service loader reads all
     * jars.
     */
    private static volatile List<RecordReader> readers = List.of();

    private StableHash() {}

    /** Returns the hash of any object, or of null. */
    public static long of(Object value) {
        if (value == null) {
            return 0x6E756C6CL;
        }
        if (value instanceof String text) {
            return ofText(text);
        }
        if (value instanceof NodeId id) {
            return SplitMix64.mix(id.number() + 0x4E6FL);
        }
        if (value instanceof Number || value instanceof Boolean || value instanceof Character) {
            return hashScalar(value);
        }
        if (value instanceof Enum<?> constant) {
            return ofText(constant.name());
        }
        if (value instanceof Value saved) {
            return hashValue(saved);
        }
        if (value instanceof Record) {
            RecordHasher shape = shapes.get(value.getClass());
            return (shape == null ? createAndCacheRecordHasher(value.getClass()) : shape).hash(value);
        }
        return hashComposite(value);
    }

    /** Returns the hash of a text. */
    public static long ofText(String text) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
        }
        return SplitMix64.mix(hash);
    }

    static long combine(long hash, long next) {
        return SplitMix64.mix(hash * 31 + next);
    }

    /** Hashes a value like any other record, but without reading its components into arrays: states are large. */
    private static long hashValue(Value value) {
        if (value instanceof Value.Num num) {
            return combine(NUM, hashWholeNumber(num.value()));
        }
        if (value instanceof Value.Rec rec) {
            long fields = COLLECTION;
            for (Map.Entry<String, Value> field : rec.fields().entrySet()) {
                fields += combine(ofText(field.getKey()), hashValue(field.getValue()));
            }
            return combine(combine(REC, of(rec.name())), SplitMix64.mix(fields));
        }
        if (value instanceof Value.Seq seq) {
            long items = COLLECTION;
            for (Value item : seq.items()) {
                items = combine(items, hashValue(item));
            }
            return combine(SEQ, items);
        }
        return value instanceof Value.Text text ? combine(TEXT, of(text.value())) : of(((Value.Bytes) value).toArray());
    }

    private static long hashWholeNumber(long number) {
        return SplitMix64.mix(number + 0x6E75L);
    }

    private static long hashScalar(Object value) {
        if (value instanceof Double || value instanceof Float) {
            return SplitMix64.mix(Double.doubleToLongBits(((Number) value).doubleValue()));
        }
        if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return hashWholeNumber(((Number) value).longValue());
        }
        return ofText(value.toString());
    }

    private static long hashComposite(Object value) {
        long hash = COLLECTION;
        if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                hash = combine(hash, of(list.get(i)));
            }
            return hash;
        }
        if (value instanceof Collection<?> set) {
            for (Object item : set) {
                hash += of(item); // adding makes the hash independent of the set's order
            }
            return SplitMix64.mix(hash);
        }
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += combine(of(entry.getKey()), of(entry.getValue()));
            }
            return SplitMix64.mix(hash);
        }
        if (value instanceof Optional<?> optional) {
            return of(optional.orElse(null));
        }
        if (value.getClass().isArray()) {
            hash = 0x6172L;
            for (int i = 0; i < Array.getLength(value); i++) {
                hash = combine(hash, of(Array.get(value, i)));
            }
            return hash;
        }
        return ofText(value.toString());
    }

    private static List<RecordReader> getOrLoadReaders() {
        if (readers.isEmpty()) {
            List<RecordReader> found = new ArrayList<>();
            for (RecordReader each : ServiceLoader.load(RecordReader.class, RecordReader.class.getClassLoader())) {
                found.add(each);
            }
            readers = found;
        }
        return readers;
    }

    private static RecordHasher createAndCacheRecordHasher(Class<?> type) {
        Function<Object, Object[]> reader = null;
        for (RecordReader each : getOrLoadReaders()) {
            Function<Object, Object[]> found = each.findComponentReader(type);
            reader = found != null && (reader == null || !each.supportsAllRecords()) ? found : reader;
        }
        if (reader == null) {
            throw new IllegalStateException("cannot hash the record " + type.getName()
                    + ", because no RecordReader supports it; add the Maven artifact \"simulator\" to the class path");
        }
        RecordHasher shape = new RecordHasher(ofText(type.getSimpleName()), reader);
        Map<Class<?>, RecordHasher> more = new HashMap<>(shapes);
        more.put(type, shape);
        shapes = more;
        return shape;
    }

    /**
     * What is needed to hash the records of one class.
     *
     * @param name the hash of the class name
     * @param reader returns the values of a record's components
     */
    private record RecordHasher(long name, Function<Object, Object[]> reader) {
        long hash(Object record) {
            long hash = name;
            for (Object value : reader.apply(record)) {
                hash = combine(hash, of(value));
            }
            return hash;
        }
    }
}

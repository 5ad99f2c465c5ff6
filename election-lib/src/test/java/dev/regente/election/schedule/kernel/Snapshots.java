package dev.regente.election.schedule.kernel;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies and fingerprints a {@link JobWorld} by reflection, so that the search cannot overlook a new field of a kernel.
 */
final class Snapshots {
    /** The fields to copy, by class. The list is empty for immutable types. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            boolean isValue = type.isRecord() || type.isEnum() || type.getPackage() != JobWorld.class.getPackage();
            return isValue
                    ? List.of()
                    : Arrays.stream(type.getDeclaredFields())
                            .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
                            .toList();
        }
    };

    private final IdentityHashMap<Object, Object> seen = new IdentityHashMap<>();
    private long hash;

    private Snapshots() {}

    static JobWorld copy(JobWorld world) throws ReflectiveOperationException {
        return (JobWorld) new Snapshots().copyOf(world);
    }

    static long fingerprint(JobWorld world) throws ReflectiveOperationException {
        Snapshots walk = new Snapshots();
        walk.add(world);
        return walk.hash;
    }

    private Object copyOf(Object value) throws ReflectiveOperationException {
        if (value instanceof LinkedHashMap<?, ?> values) {
            return new LinkedHashMap<>(values);
        } else if (value instanceof ArrayList<?> list) {
            List<Object> copy = new ArrayList<>();
            for (Object element : list) {
                copy.add(copyOf(element));
            }
            return copy;
        } else if (value == null || FIELDS.get(value.getClass()).isEmpty()) {
            return value;
        }
        Object copy = seen.get(value);
        if (copy == null) {
            copy = blank(value.getClass());
            seen.put(value, copy);
            for (Field field : FIELDS.get(value.getClass())) {
                field.set(copy, copyOf(field.get(value)));
            }
        }
        return copy;
    }

    /** Returns an object whose constructor has not run. */
    private static Object blank(Class<?> type) throws ReflectiveOperationException {
        return Allocator.ALLOCATE.invoke(Allocator.UNSAFE, type);
    }

    private static final class Allocator {
        static final Object UNSAFE;
        static final Method ALLOCATE;

        static {
            try {
                Field field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
                field.setAccessible(true);
                UNSAFE = field.get(null);
                ALLOCATE = UNSAFE.getClass().getMethod("allocateInstance", Class.class);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private void add(Object value) throws ReflectiveOperationException {
        if (value instanceof ArrayList<?> list) {
            mix(list.size());
            for (Object element : list) {
                add(element);
            }
        } else if (value instanceof LinkedHashMap<?, ?> map) {
            // the order of the rows does not matter
            long sum = 0;
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                Snapshots part = new Snapshots();
                part.add(entry.getKey());
                part.add(entry.getValue());
                sum += part.hash;
            }
            mix(sum);
        } else if (value instanceof JobStateRow.Run run) {
            // the hash codes of records with small numbers collide
            addAll(run.slot(), run.token(), run.done());
        } else if (value instanceof JobStateRow.Lock lock) {
            addAll(lock.limitMillis(), lock.holder(), lock.heartbeats(), lock.released());
        } else if (value instanceof SlotKernel.State) {
            addState((Record) value);
        } else if (value instanceof Step.Work work) {
            addAll(work.key(), work.before(), work.run());
        } else if (value == null || FIELDS.get(value.getClass()).isEmpty()) {
            mix(value == null ? -1 : value.hashCode());
        } else if (seen.get(value) instanceof Integer number) {
            mix(number);
        } else {
            seen.put(value, seen.size());
            for (Field field : FIELDS.get(value.getClass())) {
                // The search deletes no rows, so this field decides nothing, and would only multiply the states.
                if (!field.getName().equals("lastKnownRun")) {
                    add(field.get(value));
                }
            }
        }
    }

    /** Adds the type as well, because records of different types with equal components have the same hash code. */
    private void addState(Record state) throws ReflectiveOperationException {
        add(state.getClass().getName());
        for (RecordComponent component : state.getClass().getRecordComponents()) {
            add(component.getAccessor().invoke(state));
        }
    }

    private void addAll(Object... values) throws ReflectiveOperationException {
        for (Object value : values) {
            add(value);
        }
    }

    private void mix(long value) {
        hash = (hash + value + 1) * 0x9E3779B97F4A7C15L;
        hash ^= hash >>> 29;
    }
}

package dev.regente.sim.determinism;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the fields of a {@linkplain Kernel kernel} that its {@code save} leaves out or its {@code restore} ignores.
 * This class restores a new kernel from the saved state and compares the two kernels field by field. Static and
 * {@code transient} fields are not compared, nor are references to the {@link Host} and the {@link Setting}.
 */
@SuppressWarnings("ReferenceEquality") // the same object needs no comparison
public final class UnsavedFieldFinder {
    /** The objects that are being compared, tracked to stop the recursion at reference cycles. */
    private final Set<Object> inProgress = Collections.newSetFromMap(new IdentityHashMap<>());

    private UnsavedFieldFinder() {}

    /**
     * Returns the names of the fields of {@code kernel} whose values are lost when its state is saved and restored,
     * like {@code votes} or {@code round.granted}. The list is empty if the whole state was restored.
     *
     * @param fresh a new kernel for the same node, into which this method restores the saved state
     */
    public static List<String> findUnsavedFields(Kernel<?> kernel, Kernel<?> fresh) {
        fresh.restore(kernel.save());
        return new UnsavedFieldFinder().findDifferences("", kernel, fresh);
    }

    private List<String> findDifferences(String path, Object one, Object other) {
        if (one == other || one instanceof Host || one instanceof Setting || inProgress.contains(one)) {
            return List.of();
        }
        if (one == null || other == null) {
            return List.of(path);
        }
        inProgress.add(one);
        try {
            if (!one.getClass().equals(other.getClass()) || !hasReadableFields(one.getClass()) || one instanceof Enum) {
                return isSameContent(one, other) ? List.of() : List.of(path);
            }
            List<String> found = new ArrayList<>();
            for (Field field : findComparedFields(one.getClass())) {
                String name = path.isEmpty() ? field.getName() : path + "." + field.getName();
                found.addAll(findDifferences(name, field.get(one), field.get(other)));
            }
            // A user's class may extend a JDK collection. The fields of that superclass cannot be read, so compare the
            // collection's elements too.
            boolean isCollection = one instanceof Collection || one instanceof Map;
            return found.isEmpty() && isCollection && !isSameContent(one, other) ? List.of(path) : found;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read a field of " + one.getClass(), e);
        } finally {
            inProgress.remove(one);
        }
    }

    /** Returns true if reflection can read the fields of the class, which is not the case for JDK classes. */
    private static boolean hasReadableFields(Class<?> type) {
        return !type.isArray() && type.getModule().isOpen(type.getPackageName(), UnsavedFieldFinder.class.getModule());
    }

    private static List<Field> findComparedFields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; hasReadableFields(each) && each != Object.class; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    field.setAccessible(true);
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    private boolean isSame(Object one, Object other) {
        return findDifferences("", one, other).isEmpty();
    }

    private boolean isSameContent(Object one, Object other) {
        List<?> items = listItems(one);
        List<?> otherItems = listItems(other);
        if (items != null && otherItems != null) {
            return items.size() == otherItems.size()
                    && (hasOrder(one) ? isSameInOrder(items, otherItems) : isSameInAnyOrder(items, otherItems));
        }
        if (one.equals(other)) {
            return true;
        }
        if (!one.getClass().equals(other.getClass())
                || one instanceof OptionalInt
                || one instanceof OptionalLong
                || one instanceof OptionalDouble) {
            return false;
        }
        // AtomicLong and Random do not override equals, so their serialized forms are compared. A StringBuilder is
        // compared as text, because its serialized form includes its unused capacity.
        return one instanceof CharSequence
                ? one.toString().equals(other.toString())
                : Arrays.equals(serialize(one), serialize(other));
    }

    /** Returns the elements of a collection, map, map entry, optional or array, or null for any other object. */
    private static List<?> listItems(Object container) {
        if (container instanceof Collection<?> collection) {
            return new ArrayList<>(collection);
        } else if (container instanceof Map<?, ?> map) {
            return new ArrayList<>(map.entrySet());
        } else if (container instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        } else if (container instanceof Optional<?> optional) {
            return optional.stream().toList();
        } else if (container.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(container))
                    .mapToObj(i -> Array.get(container, i))
                    .toList();
        }
        return null;
    }

    private static boolean hasOrder(Object container) {
        return container instanceof LinkedHashSet
                || container instanceof LinkedHashMap
                || !(container instanceof Set || container instanceof Map || container instanceof PriorityQueue);
    }

    private boolean isSameInOrder(List<?> items, List<?> others) {
        return IntStream.range(0, items.size()).allMatch(i -> isSame(items.get(i), others.get(i)));
    }

    private boolean isSameInAnyOrder(List<?> items, List<?> others) {
        List<?> left = new ArrayList<>(others);
        for (Object item : items) {
            int at = 0;
            while (at < left.size() && !isSame(item, left.get(at))) {
                at++;
            }
            if (at == left.size()) {
                return false;
            }
            left.remove(at);
        }
        return true;
    }

    /**
     * Returns the serialized form of an object. For an object that cannot be serialized, such as a comparator, the
     * result does not depend on the object's content, so two such objects count as equal.
     */
    private static byte[] serialize(Object object) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(object instanceof Serializable ? object : null);
        } catch (IOException e) {
            return new byte[0];
        }
        return bytes.toByteArray();
    }
}

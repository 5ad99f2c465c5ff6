package dev.regente.election.kernel;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The fields of a {@link Value.Rec}, sorted by name: a small immutable map that is cheap to create, copy and read. */
final class SortedFields extends AbstractMap<String, Value> {
    static final SortedFields EMPTY = new SortedFields(new String[0], new Value[0]);

    private final String[] names;
    private final Value[] values;

    private SortedFields(String[] names, Value[] values) {
        this.names = names;
        this.values = values;
    }

    /** Returns the map itself if it is of this class, else a copy. */
    static SortedFields copyOf(Map<String, Value> fields) {
        if (fields instanceof SortedFields sorted) {
            return sorted;
        }
        Builder copy = new Builder();
        new TreeMap<>(fields).forEach(copy::put);
        return copy.build();
    }

    /** Creates a map from names and their values. If a name occurs twice, its last value counts. */
    static SortedFields of(List<String> names, List<Value> values) {
        for (int i = 1; i < names.size(); i++) {
            if (names.get(i - 1).compareTo(names.get(i)) >= 0) {
                Map<String, Value> sorted = new TreeMap<>();
                for (int each = 0; each < names.size(); each++) {
                    sorted.put(names.get(each), values.get(each));
                }
                return copyOf(sorted);
            }
        }
        return new SortedFields(names.toArray(new String[0]), values.toArray(new Value[0]));
    }

    /** Collects fields in any order. If a name occurs twice, its last value counts. */
    static final class Builder {
        private String[] names = new String[16];
        private Value[] values = new Value[16];
        private int size;

        void put(String name, Value value) {
            int at = Arrays.binarySearch(names, 0, size, name);
            if (at < 0) {
                at = -at - 1;
                if (size == names.length) {
                    names = Arrays.copyOf(names, 2 * size);
                    values = Arrays.copyOf(values, 2 * size);
                }
                System.arraycopy(names, at, names, at + 1, size - at);
                System.arraycopy(values, at, values, at + 1, size - at);
                size++;
                names[at] = name;
            }
            values[at] = value;
        }

        SortedFields build() {
            return new SortedFields(Arrays.copyOf(names, size), Arrays.copyOf(values, size));
        }
    }

    /** Returns a copy with a field added or replaced. */
    SortedFields with(String name, Value value) {
        int at = Arrays.binarySearch(names, name);
        if (at >= 0) {
            Value[] changed = values.clone();
            changed[at] = value;
            return new SortedFields(names, changed);
        }
        int gap = -at - 1;
        return new SortedFields(
                insert(names, gap, name, new String[names.length + 1]),
                insert(values, gap, value, new Value[values.length + 1]));
    }

    private static <T> T[] insert(T[] from, int gap, T added, T[] to) {
        System.arraycopy(from, 0, to, 0, gap);
        to[gap] = added;
        System.arraycopy(from, gap, to, gap + 1, from.length - gap);
        return to;
    }

    @Override
    public int size() {
        return names.length;
    }

    @Override
    public Value get(Object name) {
        int at = Arrays.binarySearch(names, name);
        return at < 0 ? null : values[at];
    }

    @Override
    public boolean containsKey(Object name) {
        return Arrays.binarySearch(names, name) >= 0;
    }

    @Override
    public Collection<Value> values() {
        return new AbstractCollection<>() {
            @Override
            public int size() {
                return values.length;
            }

            @Override
            public Iterator<Value> iterator() {
                return Arrays.asList(values).iterator();
            }
        };
    }

    @Override
    public Set<String> keySet() {
        return new Names(names);
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super Value> action) {
        for (int i = 0; i < names.length; i++) {
            action.accept(names[i], values[i]);
        }
    }

    @Override
    public Set<Entry<String, Value>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return names.length;
            }

            @Override
            public Iterator<Entry<String, Value>> iterator() {
                return new Iterator<>() {
                    private int next;

                    @Override
                    public boolean hasNext() {
                        return next < names.length;
                    }

                    @Override
                    public Entry<String, Value> next() {
                        if (!hasNext()) {
                            throw new NoSuchElementException();
                        }
                        return Map.entry(names[next], values[next++]);
                    }
                };
            }
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SortedFields that
                ? Arrays.equals(names, that.names) && Arrays.equals(values, that.values)
                : super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    private static final class Names extends AbstractSet<String> {
        private final String[] sorted;

        Names(String[] sorted) {
            this.sorted = sorted;
        }

        @Override
        public int size() {
            return sorted.length;
        }

        @Override
        public Iterator<String> iterator() {
            return Arrays.asList(sorted).iterator();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Names that ? Arrays.equals(sorted, that.sorted) : super.equals(other);
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }
    }
}

package dev.regente.election.kernel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Plain data, for the state of a protocol ({@link Kernel}) and its durable records. Immutable, comparable by {@code
 * equals}, printable, and with one binary form ({@link ValueCodec}), which is written to disk and hashed to compare
 * simulated runs.
 */
public sealed interface Value {

    /** A whole number. */
    record Num(long value) implements Value {
        @Override
        public String toString() {
            return Long.toString(value);
        }
    }

    /** A text. */
    record Text(String value) implements Value {
        @Override
        public String toString() {
            return value;
        }
    }

    /** Raw bytes, compared by content. */
    final class Bytes implements Value {
        private final byte[] content;

        private Bytes(byte[] content) {
            this.content = content;
        }

        /** Returns a copy of the content. */
        public byte[] toArray() {
            return content.clone();
        }

        /** Returns the number of bytes. */
        public int length() {
            return content.length;
        }

        /** Wraps an array, which must not be changed any more. */
        static Bytes wrap(byte[] content) {
            return new Bytes(content);
        }

        byte[] unsafeArray() {
            return content;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Bytes that && Arrays.equals(content, that.content);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(content);
        }

        @Override
        public String toString() {
            return "bytes:" + content.length + ":" + Integer.toHexString(hashCode());
        }
    }

    /** A sequence (list) of values. */
    record Seq(List<Value> items) implements Value {
        /** Copies the list. */
        public Seq {
            items = List.copyOf(items);
        }

        @Override
        public String toString() {
            return items.toString();
        }
    }

    /**
     * A record of named fields. The fields are sorted by name, so that equal content is always printed and encoded in
     * the same way.
     *
     * @param name what kind of record this is
     * @param fields an unmodifiable map sorted by field name
     */
    record Rec(String name, Map<String, Value> fields) implements Value {
        /** Copies the fields and sorts them. */
        public Rec {
            fields = SortedFields.copyOf(fields);
        }

        /** Returns a copy of this record with a field added or replaced. */
        public Rec with(String field, Value value) {
            return new Rec(name, SortedFields.copyOf(fields).with(field, value));
        }

        /** Returns a copy of this record with a number added or replaced. */
        public Rec with(String field, long value) {
            return with(field, new Num(value));
        }

        /** Returns a copy of this record with a boolean added or replaced, kept as 0 or 1. */
        public Rec with(String field, boolean value) {
            return with(field, value ? 1 : 0);
        }

        /** Returns a copy of this record with a text added or replaced. */
        public Rec with(String field, String value) {
            return with(field, new Text(value));
        }

        /** Returns a copy of this record with a node added or replaced, kept as its number; 0 for null. */
        public Rec with(String field, @Nullable NodeId node) {
            return with(field, node == null ? 0 : node.number());
        }

        /** Returns whether there is a field of this name. */
        public boolean has(String field) {
            return fields.containsKey(field);
        }

        /** Returns the field of this name. */
        public Value get(String field) {
            Value value = fields.get(field);
            if (value == null) {
                throw new IllegalArgumentException("no field " + field + " in " + this);
            }
            return value;
        }

        /** Returns the number in this field. */
        public long num(String field) {
            return ((Num) get(field)).value();
        }

        /** Returns the number in this field as an {@code int}; throws if it does not fit. */
        public int integer(String field) {
            return Math.toIntExact(num(field));
        }

        /** Returns the boolean in this field. */
        public boolean flag(String field) {
            return num(field) != 0;
        }

        /** Returns the text in this field. */
        public String text(String field) {
            return ((Text) get(field)).value();
        }

        /** Returns the node in this field, or null. */
        public @Nullable NodeId node(String field) {
            long number = num(field);
            return number == 0 ? null : NodeId.of(Math.toIntExact(number));
        }

        /** Returns the nodes in {@code field}, whose value must have been created by {@link Value#nodes}. */
        public List<NodeId> nodes(String field) {
            List<NodeId> nodes = new ArrayList<>();
            seq(field).forEach(number -> nodes.add(NodeId.of(Math.toIntExact(((Num) number).value()))));
            return nodes;
        }

        /** Returns the sequence in this field. */
        public List<Value> seq(String field) {
            return ((Seq) get(field)).items();
        }

        /** Returns the record in this field. */
        public Rec rec(String field) {
            return (Rec) get(field);
        }

        @Override
        public String toString() {
            return name + fields;
        }
    }

    /** Returns a number as a value. */
    static Value of(long value) {
        return new Num(value);
    }

    /** Returns a text as a value. */
    static Value of(String value) {
        return new Text(value);
    }

    /** Returns a copy of these bytes as a value. */
    static Bytes of(byte[] content) {
        return new Bytes(content.clone());
    }

    /** Creates an empty record of the kind {@code name}, to be filled by {@code with}. */
    static Rec rec(String name) {
        return new Rec(name, SortedFields.EMPTY);
    }

    /** Returns a sequence of the numbers of these nodes, in their order. */
    static Seq nodes(Iterable<NodeId> nodes) {
        return seq(nodes, node -> of(node.number()));
    }

    /** Returns a sequence of the items in their order, each converted by {@code each}. */
    static <T> Seq seq(Iterable<T> items, Function<? super T, ? extends Value> each) {
        List<Value> values = new ArrayList<>();
        for (T item : items) {
            values.add(each.apply(item));
        }
        return new Seq(values);
    }
}

package dev.regente.sim.tla;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.jvm.ReflectionReader;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes Java values as TLA+ expressions. */
final class Tla {
    /** Names that can stand before {@code |->}: all keywords of TLA+ begin with a capital letter. */
    private static final Pattern FIELD = Pattern.compile("[a-z]\\w*");

    private Tla() {}

    /**
     * Returns the expression of a value. A node is its number, and null is 0. Records and maps become functions, lists
     * sequences. Everything else is a string, and so is a number that does not fit the 32 bits of TLC.
     */
    static String of(Object value) {
        if (value == null) {
            return "0";
        } else if (value instanceof Boolean truth) {
            return truth ? "TRUE" : "FALSE";
        } else if (value instanceof NodeId node) {
            return of(node.number());
        } else if (value instanceof Long || value instanceof Integer || value instanceof Short) {
            long number = ((Number) value).longValue();
            return number > Integer.MIN_VALUE && number <= Integer.MAX_VALUE ? value.toString() : string(value);
        } else if (value instanceof Value saved) {
            return saved(saved);
        } else if (value instanceof Set<?> set) {
            return set.stream().map(Tla::of).sorted().collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(Tla::of).collect(Collectors.joining(", ", "<<", ">>"));
        } else if (value instanceof Map<?, ?> map) {
            return function(map);
        } else if (value instanceof Record) {
            return function(components(value));
        }
        return string(value);
    }

    /** Creates an ordered map from alternating names and values. */
    static Map<String, Object> fields(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }

    private static String saved(Value value) {
        if (value instanceof Value.Num number) {
            return of(number.value());
        } else if (value instanceof Value.Seq sequence) {
            return of(sequence.items());
        }
        return value instanceof Value.Rec record ? function(record.fields()) : string(value);
    }

    private static Map<String, Object> components(Object record) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Object[] values = new ReflectionReader().reader(record.getClass()).apply(record);
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            fields.put(components[i].getName(), values[i]);
        }
        return fields;
    }

    private static String function(Map<?, ?> map) {
        if (map.isEmpty()) {
            return "<<>>";
        }
        boolean isRecord = map.keySet().stream()
                .allMatch(
                        key -> key instanceof String name && FIELD.matcher(name).matches());
        List<String> pairs = new ArrayList<>();
        map.forEach((key, value) -> pairs.add(isRecord ? key + " |-> " + of(value) : of(key) + " :> " + of(value)));
        return isRecord ? "[" + String.join(", ", pairs) + "]" : "(" + String.join(" @@ ", pairs) + ")";
    }

    /**
     * TLA+ has no escape for characters outside ASCII, so they are written as {@code %} and four hexadecimal digits.
     */
    private static String string(Object value) {
        StringBuilder text = new StringBuilder("\"");
        String plain = value.toString();
        for (int i = 0; i < plain.length(); i++) {
            char each = plain.charAt(i);
            if (each < ' ' || each > '~') {
                text.append(String.format("%%%04x", (int) each));
            } else {
                text.append(each == '"' || each == '\\' ? "\\" : "").append(each);
            }
        }
        return text.append('"').toString();
    }
}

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
final class TlaFormatter {
    /**
     * Matches names that are safe as TLA+ record fields. They start with a lower-case letter, so they cannot be
     * keywords.
     */
    private static final Pattern FIELD = Pattern.compile("[a-z]\\w*");

    private TlaFormatter() {}

    /**
     * Converts a value to a TLA+ expression. Booleans, integers and sets become their TLA+ counterparts. A node id
     * becomes its number, and null becomes 0. Records and maps become TLA+ functions, and lists become sequences.
     * Everything else becomes a string, including numbers that do not fit the 32-bit integers of the model checker TLC.
     */
    static String toExpression(Object value) {
        if (value == null) {
            return "0";
        } else if (value instanceof Boolean truth) {
            return truth ? "TRUE" : "FALSE";
        } else if (value instanceof NodeId node) {
            return toExpression(node.number());
        } else if (value instanceof Long || value instanceof Integer || value instanceof Short) {
            long number = ((Number) value).longValue();
            return number > Integer.MIN_VALUE && number <= Integer.MAX_VALUE ? value.toString() : formatString(value);
        } else if (value instanceof Value saved) {
            return formatSavedValue(saved);
        } else if (value instanceof Set<?> set) {
            return set.stream().map(TlaFormatter::toExpression).sorted().collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(TlaFormatter::toExpression).collect(Collectors.joining(", ", "<<", ">>"));
        } else if (value instanceof Map<?, ?> map) {
            return formatFunction(map);
        } else if (value instanceof Record) {
            return formatFunction(readComponents(value));
        }
        return formatString(value);
    }

    /** Creates an ordered map from alternating names and values. */
    static Map<String, Object> createFields(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }

    private static String formatSavedValue(Value value) {
        if (value instanceof Value.Num number) {
            return toExpression(number.value());
        } else if (value instanceof Value.Seq sequence) {
            return toExpression(sequence.items());
        }
        return value instanceof Value.Rec record ? formatFunction(record.fields()) : formatString(value);
    }

    private static Map<String, Object> readComponents(Object record) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Object[] values =
                new ReflectionReader().findComponentReader(record.getClass()).apply(record);
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            fields.put(components[i].getName(), values[i]);
        }
        return fields;
    }

    private static String formatFunction(Map<?, ?> map) {
        if (map.isEmpty()) {
            return "<<>>";
        }
        boolean isRecord = map.keySet().stream()
                .allMatch(
                        key -> key instanceof String name && FIELD.matcher(name).matches());
        List<String> pairs = new ArrayList<>();
        map.forEach((key, value) -> pairs.add(
                isRecord ? key + " |-> " + toExpression(value) : toExpression(key) + " :> " + toExpression(value)));
        return isRecord ? "[" + String.join(", ", pairs) + "]" : "(" + String.join(" @@ ", pairs) + ")";
    }

    /**
     * Formats a value as a TLA+ string. TLA+ has no escapes for characters outside ASCII, so they are written as {@code
     * %} and four hexadecimal digits.
     */
    private static String formatString(Object value) {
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

package dev.regente.election.protocol;

import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Flattens the saved state of a state machine, which is a tree of values, to a map from field paths to texts, so that
 * two states can be compared line by line.
 */
public final class StateFlattener {
    /** The maximum number of lines of a state; the rest is dropped. */
    public static final int MAX_LINES = 400;

    private static final int MAX_BYTES = 16;
    private static final int MAX_TEXT = 200;

    private final Map<String, String> lines = new TreeMap<>();

    private StateFlattener() {}

    /**
     * Flattens a state to a map from field paths, such as {@code following.term}, to the texts of their values. In the
     * result, {@code …} marks something that was cut off.
     */
    public static Map<String, String> flatten(Value state) {
        return flatten("", state);
    }

    private static Map<String, String> flatten(String path, Value state) {
        StateFlattener flat = new StateFlattener();
        flat.addLines(path, state);
        return flat.lines;
    }

    /**
     * Returns the changes between two flattened states: each changed path with its new text, or with null if the path
     * was removed.
     */
    public static Map<String, String> diff(Map<String, String> before, Map<String, String> after) {
        Map<String, String> change = new TreeMap<>();
        before.keySet().forEach(path -> {
            if (!after.containsKey(path)) {
                change.put(path, null);
            }
        });
        after.forEach((path, text) -> {
            if (!text.equals(before.get(path))) {
                change.put(path, text);
            }
        });
        return change;
    }

    /**
     * Returns the changes between two saved states. This is fast if little has changed, because equal parts are not
     * converted to text.
     */
    public static Map<String, String> diff(Value before, Value after) {
        if (!(before instanceof Value.Rec old && after instanceof Value.Rec now && haveSameNames(old, now))) {
            return diff(flatten(before), flatten(after));
        }
        Map<String, String> change = new TreeMap<>();
        Iterator<Value> olds = old.fields().values().iterator(); // both are sorted by name
        now.fields().forEach((name, field) -> {
            Value was = olds.next();
            if (!field.equals(was)) {
                Comparison comparison = new Comparison();
                if (!name.isEmpty() && comparison.compare(was, field)) {
                    comparison.changes.forEach(line -> change.put(name + line.path(), line.text()));
                } else {
                    change.putAll(diff(flatten(name, was), flatten(name, field)));
                }
            }
        });
        return change;
    }

    /** Returns whether two records have fields, and under the same names. */
    private static boolean haveSameNames(Value.Rec one, Value.Rec other) {
        return !one.fields().isEmpty()
                && one.fields().keySet().equals(other.fields().keySet());
    }

    /** Finds the changed lines of two values of the same shape, without writing the paths and texts of equal lines. */
    private static final class Comparison {
        private final List<Line> changes = new ArrayList<>();
        private int lines;

        private record Line(String path, String text) {}

        /** Adds the changed lines, with paths that begin below the values. Returns false if their shapes differ. */
        boolean compare(Value before, Value after) {
            if (lines >= MAX_LINES) {
                return true;
            }
            if (isOneLine(before) || isOneLine(after)) {
                lines++;
                return after.equals(before) || compareLines(before, after);
            }
            if (before instanceof Value.Rec old && after instanceof Value.Rec now) {
                return haveSameNames(old, now) && compareFields(old, now);
            }
            return before instanceof Value.Seq old
                    && after instanceof Value.Seq now
                    && old.items().size() == now.items().size()
                    && compareItems(old.items(), now.items());
        }

        private boolean compareLines(Value before, Value after) {
            if (!isOneLine(before) || !isOneLine(after)) {
                return false;
            }
            String text = formatLine(after);
            if (!text.equals(formatLine(before))) {
                changes.add(new Line("", text));
            }
            return true;
        }

        private boolean compareFields(Value.Rec before, Value.Rec after) {
            Iterator<Value> olds = before.fields().values().iterator();
            Iterator<String> names = after.fields().keySet().iterator();
            for (Value field : after.fields().values()) {
                String name = names.next();
                int known = changes.size();
                if (!compare(olds.next(), field)) {
                    return false;
                }
                if (changes.size() > known) {
                    prefixPaths(known, "." + name);
                }
            }
            return true;
        }

        private boolean compareItems(List<Value> before, List<Value> after) {
            for (int i = 0; i < after.size(); i++) {
                int known = changes.size();
                if (!compare(before.get(i), after.get(i))) {
                    return false;
                }
                if (changes.size() > known) {
                    prefixPaths(known, "[" + i + "]");
                }
            }
            return true;
        }

        private void prefixPaths(int from, String step) {
            for (int i = from; i < changes.size(); i++) {
                Line line = changes.get(i);
                changes.set(i, new Line(step + line.path(), line.text()));
            }
        }
    }

    private static String childPath(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private void addLines(String path, Value value) {
        if (lines.size() >= MAX_LINES) {
            lines.put("…", "more than " + MAX_LINES + " lines");
        } else if (isOneLine(value)) {
            lines.put(path.isEmpty() ? "value" : path, formatLine(value));
        } else if (value instanceof Value.Rec rec) {
            rec.fields().forEach((name, field) -> addLines(childPath(path, name), field));
        } else {
            List<Value> items = ((Value.Seq) value).items();
            for (int i = 0; i < items.size() && lines.size() < MAX_LINES; i++) {
                addLines(path + "[" + i + "]", items.get(i));
            }
        }
    }

    /** Returns whether a value is written on one line, and not field by field or item by item. */
    private static boolean isOneLine(Value value) {
        if (value instanceof Value.Seq seq) {
            for (Value item : seq.items()) {
                if (!(item instanceof Value.Num) && !(item instanceof Value.Text)) {
                    return false;
                }
            }
        }
        return !(value instanceof Value.Rec rec) || rec.fields().isEmpty();
    }

    private static String formatLine(Value value) {
        String text = value instanceof Value.Bytes bytes ? formatHex(bytes) : value.toString();
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "… (" + text.length() + ")";
    }

    private static String formatHex(Value.Bytes bytes) {
        byte[] content = bytes.toArray();
        StringBuilder hex = new StringBuilder("0x");
        for (int i = 0; i < Math.min(MAX_BYTES, content.length); i++) {
            hex.append(Character.forDigit(content[i] >> 4 & 15, 16)).append(Character.forDigit(content[i] & 15, 16));
        }
        return content.length <= MAX_BYTES ? hex.toString() : hex + "… (" + content.length + " bytes)";
    }
}

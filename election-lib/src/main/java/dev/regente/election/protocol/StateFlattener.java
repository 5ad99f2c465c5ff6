package dev.regente.election.protocol;

import dev.regente.election.kernel.Value;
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

    /** Returns the number of values in a state, including its records and sequences. It never has more lines. */
    private static int countValues(Value state) {
        int count = 1;
        if (state instanceof Value.Rec rec) {
            for (Value field : rec.fields().values()) {
                count += countValues(field);
            }
        } else if (state instanceof Value.Seq seq) {
            for (Value item : seq.items()) {
                count += countValues(item);
            }
        }
        return count;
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
        Map<String, String> change = new TreeMap<>();
        addChanges("", before, after, change);
        return change;
    }

    /** Descends as far as both values have the same shape, and flattens only what differs there. */
    private static void addChanges(String path, Value before, Value after, Map<String, String> change) {
        if (before instanceof Value.Rec old
                && after instanceof Value.Rec now
                && !now.fields().isEmpty()
                && old.fields().keySet().equals(now.fields().keySet())) {
            Iterator<Value> olds = old.fields().values().iterator(); // both are sorted by name
            now.fields().forEach((name, field) -> {
                Value was = olds.next();
                if (field.equals(was)) {
                    return;
                }
                if (path.isEmpty() && Math.max(countValues(was), countValues(field)) > MAX_LINES) {
                    // Where a long part is cut off depends on its equal lines too.
                    change.putAll(diff(flatten(name, was), flatten(name, field)));
                } else {
                    addChanges(childPath(path, name), was, field, change);
                }
            });
        } else if (!path.isEmpty()
                && before instanceof Value.Seq old
                && after instanceof Value.Seq now
                && old.items().size() == now.items().size()
                && !fitsOnOneLine(old.items())
                && !fitsOnOneLine(now.items())) {
            for (int i = 0; i < now.items().size(); i++) {
                if (!now.items().get(i).equals(old.items().get(i))) {
                    addChanges(
                            path + "[" + i + "]",
                            old.items().get(i),
                            now.items().get(i),
                            change);
                }
            }
        } else {
            change.putAll(diff(flatten(path, before), flatten(path, after)));
        }
    }

    private static String childPath(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private void addLines(String path, Value value) {
        if (lines.size() >= MAX_LINES) {
            lines.put("…", "more than " + MAX_LINES + " lines");
        } else if (value instanceof Value.Rec rec && !rec.fields().isEmpty()) {
            rec.fields().forEach((name, field) -> addLines(childPath(path, name), field));
        } else if (value instanceof Value.Seq seq && !seq.items().isEmpty()) {
            List<Value> items = seq.items();
            if (fitsOnOneLine(items)) {
                putLine(path, items.toString());
            } else {
                for (int i = 0; i < items.size() && lines.size() < MAX_LINES; i++) {
                    addLines(path + "[" + i + "]", items.get(i));
                }
            }
        } else if (value instanceof Value.Bytes bytes) {
            putLine(path, formatHex(bytes));
        } else {
            putLine(path, value.toString());
        }
    }

    private void putLine(String path, String text) {
        lines.put(
                path.isEmpty() ? "value" : path,
                text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "… (" + text.length() + ")");
    }

    /** Returns whether a sequence is written on one line. */
    private static boolean fitsOnOneLine(List<Value> items) {
        for (Value item : items) {
            if (!(item instanceof Value.Num) && !(item instanceof Value.Text)) {
                return false;
            }
        }
        return true;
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

package dev.regente.election.protocol;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds a JSON object on one line. A value may be a number, a boolean, a text, a list, a map or another {@code
 * JsonLine}; any other object is written as its text. Texts are cut after 600 characters, unless they are set by {@link
 * #withWholeText}.
 */
public final class JsonLine {
    private static final int MAX_TEXT = 600;

    private final Map<String, Object> fields = new LinkedHashMap<>();

    private record UncutText(String text) {}

    /** Sets a field and returns this object; the value may be null. */
    public JsonLine with(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    /** Sets a field to a text of any length and returns this object. */
    public JsonLine withWholeText(String name, String text) {
        return with(name, new UncutText(text));
    }

    /** Appends {@code item} to the list in the field named {@code list}, and creates that list if necessary. */
    @SuppressWarnings("unchecked")
    public void add(String list, Object item) {
        ((List<Object>) fields.computeIfAbsent(list, name -> new ArrayList<>())).add(item);
    }

    /** Adds the fields of another object and returns this one. */
    JsonLine withAll(JsonLine other) {
        fields.putAll(other.fields);
        return this;
    }

    /** Removes a field and returns this object. */
    public JsonLine without(String name) {
        fields.remove(name);
        return this;
    }

    @Override
    public String toString() {
        StringBuilder out = new StringBuilder(256);
        write(this, out);
        return out.toString();
    }

    private static void write(Object value, StringBuilder out) {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            out.append(value);
        } else if (value instanceof JsonLine object) {
            write(object.fields, out);
        } else if (value instanceof Map<?, ?> map) {
            String before = "{";
            for (Map.Entry<?, ?> each : map.entrySet()) {
                out.append(before);
                quote(each.getKey().toString(), out);
                out.append(':');
                write(each.getValue(), out);
                before = ",";
            }
            out.append(map.isEmpty() ? "{}" : "}");
        } else if (value instanceof List<?> list) {
            String before = "[";
            for (Object each : list) {
                out.append(before);
                write(each, out);
                before = ",";
            }
            out.append(list.isEmpty() ? "[]" : "]");
        } else if (value instanceof UncutText whole) {
            quote(whole.text(), out);
        } else {
            String text = value.toString();
            quote(text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "…", out);
        }
    }

    private static void quote(String text, StringBuilder out) {
        out.append('"');
        // Characters that need no escaping are appended in runs, which is usually the whole text at once.
        int written = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean quoted = c == '"' || c == '\\';
            if (quoted || c < ' ' || c == '\u2028' || c == '\u2029' || Character.isSurrogate(c)) {
                out.append(text, written, i).append('\\');
                written = i + 1;
                if (quoted) {
                    out.append(c);
                } else {
                    out.append('u');
                    for (int shift = 12; shift >= 0; shift -= 4) {
                        out.append(Character.forDigit(c >> shift & 15, 16));
                    }
                }
            }
        }
        out.append(text, written, text.length()).append('"');
    }
}

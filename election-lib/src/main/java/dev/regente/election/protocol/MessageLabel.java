package dev.regente.election.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The short textbook notation of a message: its type and its content, such as {@code ELECTION [5,6,0]}. */
public record MessageLabel(String type, String content) {
    private static final int MAX_CONTENT = 200;
    /** The types of the library's routine messages, other than heartbeats. */
    private static final List<String> ROUTINE_TYPES =
            List.of("ACK", "NACK", "PRECHECK", "PRECHECK-ANSWER", "GREETING", "HOP-ACK");
    /** The fields of the library's messages that a label shows. The other fields only concern retries and leases. */
    private static final List<String> LIBRARY_FIELDS = List.of("node", "ids", "nominee", "term");

    /** Creates the label of a message from its text in a trace, such as {@code Election[ids=[n5, n6]]}. */
    public static MessageLabel of(String type, String text) {
        String rest = (text.startsWith(type) ? text.substring(type.length()) : text).strip();
        boolean ofLibrary = text.matches("(?s)[A-Z-]+ [A-Z][A-Za-z]+\\[.*");
        List<String> fields = splitFields(ofLibrary ? rest.substring(rest.indexOf('[')) : rest);
        List<String> shown = new ArrayList<>();
        for (String field : fields) {
            String name = field.substring(0, Math.max(0, field.indexOf('=')));
            String value = field.substring(field.indexOf('=') + 1).strip();
            boolean isEmpty = value.equals("null") || value.equals("[]") || value.equals("0");
            if (!ofLibrary && !value.equalsIgnoreCase(type)) {
                shown.add(field);
            } else if (ofLibrary && LIBRARY_FIELDS.contains(name) && !isEmpty) {
                shown.add(name.equals("term") ? field : value);
            }
        }
        String content = String.join(" ", shown);
        if (!ofLibrary && shown.size() == 1 && content.matches("(?s)\\w+=.*")) {
            content = content.substring(content.indexOf('=') + 1);
        }
        content = content.replaceAll("\\bn([0-9]+)\\b", "$1").replace(", ", ",");
        content = TerminalText.replaceUnsafe(content, " ");
        return new MessageLabel(
                type, content.length() > MAX_CONTENT ? content.substring(0, MAX_CONTENT) + "…" : content);
    }

    /**
     * Returns the text of a user's message without the fields that contain plain numbers. Unlike {@code n5}, a plain
     * number may or may not be a node id, so it cannot be shown where nodes have other labels than their ids.
     */
    public static String omitPlainNumbers(String type, String text) {
        List<String> fields = splitFields((text.startsWith(type) ? text.substring(type.length()) : text).strip());
        List<String> kept =
                fields.stream().filter(field -> !hasPlainNumber(field)).toList();
        return kept.size() == fields.size() ? text : kept.isEmpty() ? type : type + kept;
    }

    /** Returns whether a text has digits outside of node ids, such as {@code n5}, and the names of fields. */
    public static boolean hasPlainNumber(String text) {
        return text.replaceAll("\\bn[0-9]{1,9}\\b|\\b[A-Za-z_]\\w*=", "").matches("(?s).*[0-9].*");
    }

    /** Splits a text in brackets at the commas that are not inside nested brackets. */
    private static List<String> splitFields(String text) {
        if (!text.matches("(?s)[\\[({](\\w+=.*)?[\\])}]")) {
            return text.isEmpty() ? List.of() : List.of(text);
        }
        List<String> fields = new ArrayList<>();
        int depth = 0;
        int begin = 1;
        for (int i = 1; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (i == text.length() - 1 || (depth == 0 && letter == ',')) {
                fields.add(text.substring(begin, i).strip());
                begin = i + 1;
            } else if ("[({".indexOf(letter) >= 0) {
                depth++;
            } else if ("])}".indexOf(letter) >= 0) {
                depth--;
            }
        }
        fields.removeIf(String::isEmpty);
        return fields;
    }

    /**
     * Returns whether messages of this type are routine traffic, such as heartbeats, acknowledgements and pre-votes,
     * which textbooks neither draw nor count.
     */
    public static boolean isRoutine(String type) {
        return isHeartbeat(type) || ROUTINE_TYPES.contains(type.toUpperCase(Locale.ROOT));
    }

    /** Returns whether a type names a heartbeat or its reply. No other message of a user's kernel counts as routine. */
    public static boolean isHeartbeat(String type) {
        String name = type.toUpperCase(Locale.ROOT);
        return name.contains("HEARTBEAT") || name.equals("BATIMENTO") || name.equals("HEARD");
    }

    @Override
    public String toString() {
        return content.isEmpty() ? type : type + " " + content;
    }
}

package dev.regente.sim.run;

import java.util.List;

/**
 * Reads a text whose lines begin with a key, such as {@code choices 12}, one line after the other. The simulator's
 * files for recorded runs and for counterexamples have this form. Each error message includes the line number.
 */
public final class KeyedLineReader {
    private final List<String> lines;
    private int next;

    /** Creates a reader that is positioned before the first line. */
    public KeyedLineReader(List<String> lines) {
        this.lines = List.copyOf(lines);
    }

    /** Returns whether the next line begins with the given key. */
    public boolean nextLineStartsWith(String key) {
        return next < lines.size() && (lines.get(next) + " ").startsWith(key + " ");
    }

    /** Consumes the next line, which must begin with {@code key}, and returns the text after the key. */
    public String readValue(String key) {
        next++;
        if (next > lines.size() || !(lines.get(next - 1) + " ").startsWith(key + " ")) {
            throw createError("expected a line that starts with \"" + key + "\"");
        }
        return lines.get(next - 1).substring(key.length()).stripLeading();
    }

    /** Consumes the next line, which must consist of {@code key} and a number, and returns the number. */
    public int readNumber(String key) {
        return parseNumber(readValue(key));
    }

    /** Parses {@code text} as a number. If it is not a number, the error message names the line that was read last. */
    int parseNumber(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw createError("\"" + text + "\" is not a number");
        }
    }

    /** Consumes and returns the next {@code size} lines. */
    public List<String> readLines(int size) {
        if (size < 0 || size > lines.size() - next) {
            throw createError("expected " + size + " more lines, but only " + (lines.size() - next) + " follow");
        }
        next += size;
        return lines.subList(next - size, next);
    }

    /** Consumes and returns all remaining lines. */
    public List<String> readRemainingLines() {
        return readLines(lines.size() - next);
    }

    /** Creates an exception whose message names the line that was read last. */
    IllegalArgumentException createError(String what) {
        return new IllegalArgumentException("line " + next + ": " + what);
    }
}

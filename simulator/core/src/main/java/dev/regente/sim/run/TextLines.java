package dev.regente.sim.run;

import java.util.List;

/** Reads the lines of a recorded run or of a counterexample, one after the other. Each error names its line. */
public final class TextLines {
    private final List<String> lines;
    private int next;

    /** Creates a reader that is positioned before the first line. */
    public TextLines(List<String> lines) {
        this.lines = List.copyOf(lines);
    }

    /** Returns whether the next line begins with this key. */
    public boolean follows(String key) {
        return next < lines.size() && (lines.get(next) + " ").startsWith(key + " ");
    }

    /** Reads the next line, which must begin with this key; returns the rest of it. */
    public String value(String key) {
        next++;
        if (next > lines.size() || !(lines.get(next - 1) + " ").startsWith(key + " ")) {
            throw error("expected a line that starts with \"" + key + "\"");
        }
        return lines.get(next - 1).substring(key.length()).stripLeading();
    }

    /** Reads the next line, which must have this key and a number. */
    public int count(String key) {
        return number(value(key));
    }

    /** Parses a number from the line read last. */
    int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw error("\"" + text + "\" is not a number");
        }
    }

    /** Reads this many lines. */
    public List<String> block(int size) {
        if (size < 0 || size > lines.size() - next) {
            throw error("expected " + size + " more lines, but only " + (lines.size() - next) + " follow");
        }
        next += size;
        return lines.subList(next - size, next);
    }

    /** Reads all remaining lines. */
    public List<String> rest() {
        return block(lines.size() - next);
    }

    IllegalArgumentException error(String what) {
        return new IllegalArgumentException("line " + next + ": " + what);
    }
}

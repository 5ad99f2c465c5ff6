package dev.regente.sim.run;

import java.util.List;

/**
 * The name that {@link KeyedLineReader} had in release 0.5.
 *
 * @deprecated use {@link KeyedLineReader}
 */
@Deprecated
public final class TextLines {
    private final KeyedLineReader reader;

    /** Begins with the first line. */
    public TextLines(List<String> lines) {
        reader = new KeyedLineReader(lines);
    }

    /** See {@link KeyedLineReader#nextLineStartsWith}. */
    public boolean follows(String key) {
        return reader.nextLineStartsWith(key);
    }

    /** See {@link KeyedLineReader#readValue}. */
    public String value(String key) {
        return reader.readValue(key);
    }

    /** See {@link KeyedLineReader#readNumber}. */
    public int count(String key) {
        return reader.readNumber(key);
    }

    /** See {@link KeyedLineReader#readLines}. */
    public List<String> block(int size) {
        return reader.readLines(size);
    }

    /** See {@link KeyedLineReader#readRemainingLines}. */
    public List<String> rest() {
        return reader.readRemainingLines();
    }
}

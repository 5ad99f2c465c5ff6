package dev.regente.sim.files;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Splits the lines of a tabular data file, such as measured latencies or a list of network links, into cells. Unlike in
 * CSV, the separator is a pattern, so it can also be a run of spaces.
 */
final class CellSplitter {
    private CellSplitter() {}

    /** A line of the file that is neither empty nor a comment, with its line number, its text and its cells. */
    record Row(int line, String text, List<String> cells) {
        String cell(int index) {
            return index < cells.size() ? cells.get(index) : "";
        }
    }

    /**
     * Splits a line into cells, and removes their quotes and surrounding spaces. A separator inside quotes is part of
     * the cell. Empty cells at the end of the line are left out. The time taken is linear in the length of the line.
     */
    static List<String> split(String line, Pattern separator) {
        List<String> cells = new ArrayList<>();
        Matcher next = separator.matcher(line);
        boolean quoted = false;
        int begin = 0;
        int seen = 0;
        while (next.find()) {
            for (; seen < next.start(); seen++) {
                quoted ^= line.charAt(seen) == '"';
            }
            if (!quoted) {
                cells.add(line.substring(begin, next.start()));
                begin = next.end();
            }
        }
        cells.add(line.substring(begin));
        while (cells.size() > 1 && cells.get(cells.size() - 1).isEmpty()) {
            cells.remove(cells.size() - 1);
        }
        return cells.stream().map(cell -> cell.replace("\"", "").strip()).toList();
    }

    /** Returns whether a column looks like row numbers: at least three consecutive integers. */
    static boolean isRowNumbering(List<String> column) {
        return column.size() > 2
                && column.stream().allMatch(cell -> cell.matches("[0-9]{1,9}"))
                && IntStream.range(1, column.size())
                        .allMatch(i -> Integer.parseInt(column.get(i)) == Integer.parseInt(column.get(i - 1)) + 1);
    }
}

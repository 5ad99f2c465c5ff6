package dev.regente.sim.files;

import dev.regente.sim.files.CellSplitter.Row;
import dev.regente.sim.scenario.ScenarioException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Parses a file of measured latencies: one value per line, a column of a table, or the output of {@code ping}. The unit
 * may follow the number, or be given in the header or the scenario. Round-trip times are halved to give one-way
 * latencies; this applies to {@code ping} replies and to columns whose header mentions a round trip. Comments, summary
 * rows such as Total, empty cells and lost probes are skipped.
 */
final class LatencyFileParser {
    private static final BigDecimal HOUR = BigDecimal.valueOf(3_600_000_000_000L);
    private static final BigDecimal TWO = BigDecimal.valueOf(2);
    /**
     * Matches the time in a {@code ping} reply, such as {@code time=12.3 ms}, whatever the language of the word before
     * the equals sign. It does not match the summary line of Windows {@code ping}, which has spaces around the equals
     * sign.
     */
    private static final Pattern REPLY = Pattern.compile("\\p{L}([=<])([0-9]+(?:[.,][0-9]+)?) ?ms\\b");

    /** Matches the sequence number of a probe (one request) in the output of {@code ping}. */
    private static final Pattern SEQUENCE = Pattern.compile("(?:seq|req)=([0-9]{1,9})");

    /** Matches the percentage of lost probes in the summary that {@code ping} prints. */
    private static final Pattern LOSS = Pattern.compile("[ (]([0-9]{1,3}(?:[.,][0-9]{1,9})?)%(?:\\s|$)");
    /** A whole number with commas or points between thousands. */
    private static final Pattern GROUPS = Pattern.compile("^[1-9][0-9]{0,2}(?:[,.][0-9]{3})++(?![0-9eE])");

    private static final Pattern WHOLE = Pattern.compile("([0-9]{1,3})\\b[^.,]*");
    private static final Pattern SUMMARY =
            Pattern.compile("(?iu)((grand |sub-?)?total( geral)?|sum|soma|mean|average|avg|m[eé]dia"
                    + "|mediana?|min(imum)?|max(imum)?|m[ií]nimo|m[aá]ximo|std(ev|dev)?|desvio([ -]padrão)?|count):?");

    private static final Pattern VALUE = Pattern.compile(
            "([-+]?[0-9]+(?:[.,][0-9]+)?(?:[eE][-+]?[0-9]{1,3})?)\\s*(ns|us|ms|s)?", Pattern.CASE_INSENSITIVE);
    /**
     * Matches spaces that separate two columns. Only spaces before a number count, so that a value such as {@code 12
     * ms} stays in one cell.
     */
    private static final String SPACES = "(?<!\\s)\\s++(?=[-+0-9])";

    private static final Pattern LOST = Pattern.compile("|nan|na|n/a|null|none|-|\\*|inf", Pattern.CASE_INSENSITIVE);
    private static final Pattern ROUND_TRIP = Pattern.compile("\\b(rtt|round|ping)\\b");
    /** The names of each unit, from nanoseconds to seconds. */
    private static final List<Pattern> UNITS = List.of(
            Pattern.compile("\\b(ns|nsec|nanos|nanoseconds?)\\b"),
            Pattern.compile("\\b(us|usec|micros|microseconds?)\\b"),
            Pattern.compile("\\b(ms|msec|millis|milliseconds?|milissegundos?)\\b"),
            Pattern.compile("\\b(s|sec|secs|seconds?|segundos?)\\b"));

    private final String name;
    private final String column;
    private final String unit;
    private boolean roundTrips;
    /** Notes about skipped rows and lost probes, which {@link #summarize} appends to its result. */
    private String notes = "";

    /**
     * Creates a parser for one file.
     *
     * @param name the name of the file, for messages
     * @param column the name or one-based number of the column with the latencies, or null if the file has only one
     *     column
     * @param unit the unit of the values, or null if the file states it
     */
    LatencyFileParser(String name, String column, String unit) {
        this.name = name;
        this.column = column;
        this.unit = unit;
    }

    List<Long> parse(String text) {
        // Unicode has two characters for "micro"; replace both with "u".
        List<String> lines = text.replace('\u00b5', 'u')
                .replace('\u03bc', 'u')
                .lines()
                .map(String::strip)
                .toList();
        List<Long> nanos = lines.stream().anyMatch(line -> REPLY.matcher(line).find())
                ? parsePingReplies(lines)
                : parseTable(lines);
        if (nanos.isEmpty()) {
            throw new ScenarioException(name + " has no times; write one on each line, like 12.3 ms");
        }
        return nanos;
    }

    private List<Long> parsePingReplies(List<String> lines) {
        roundTrips = true;
        List<Long> nanos = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Matcher reply = REPLY.matcher(lines.get(i));
            if (reply.find()) {
                if (reply.group(1).equals("<")) {
                    throw createError(
                            i + 1,
                            "\"" + reply.group().substring(1) + "\" is not an exact time;"
                                    + " measure with a ping that prints fractions of milliseconds");
                }
                nanos.add(toOneWayNanos(i + 1, reply.group(2), 2));
            }
        }
        addLossNote(computeLossPercent(lines));
        return nanos;
    }

    /**
     * Computes the percentage of probes that got no reply, from the summary of {@code ping} or, if there is none, from
     * the missing sequence numbers.
     */
    private static double computeLossPercent(List<String> lines) {
        TreeSet<Integer> answered = new TreeSet<>();
        for (String line : lines) {
            Matcher loss = LOSS.matcher(line);
            if (loss.find()) {
                return Double.parseDouble(loss.group(1).replace(',', '.'));
            }
            Matcher sequence = SEQUENCE.matcher(line);
            if (sequence.find() && REPLY.matcher(line).find()) {
                answered.add(Integer.parseInt(sequence.group(1)));
            }
        }
        return answered.isEmpty() ? 0 : 100 - 100.0 * answered.size() / (answered.last() - answered.first() + 1);
    }

    private void addLossNote(double percent) {
        if (percent > 0) {
            notes += String.format(
                    Locale.ROOT,
                    "; %.3g%% of the probes were lost, which latencies cannot express; set network.loss"
                            + " to simulate this loss",
                    percent);
        }
    }

    private List<Long> parseTable(List<String> lines) {
        List<String> data = lines.stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        Pattern separator = Pattern.compile(detectSeparator(data));
        List<Row> rows = IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isEmpty() && !lines.get(i).startsWith("#"))
                .mapToObj(i -> new Row(i + 1, lines.get(i), CellSplitter.split(lines.get(i), separator)))
                .toList();
        if (rows.isEmpty()) {
            return List.of();
        }
        boolean hasHeader = rows.get(0).cells().stream()
                .noneMatch(cell -> VALUE.matcher(cell).matches());
        Pattern titles = separator.pattern().equals(SPACES) ? Pattern.compile("\\s+") : separator;
        List<String> header = hasHeader ? CellSplitter.split(rows.get(0).text(), titles) : List.of();
        int columnIndex = findColumn(rows, header);
        String title = columnIndex < header.size() ? splitIntoWords(header.get(columnIndex)) : "";
        roundTrips = ROUND_TRIP.matcher(title).find();
        List<Row> probes = dropSummaryRows(rows.subList(hasHeader ? 1 : 0, rows.size()));
        List<Row> values = probes.stream()
                .filter(row -> !LOST.matcher(row.cell(columnIndex)).matches())
                .toList();
        addLossNote(100.0 * (probes.size() - values.size()) / probes.size());
        rejectAmbiguousSeparators(values, columnIndex);
        List<Long> nanos = values.stream()
                .map(row -> toOneWayNanos(
                        row.line(), row.cell(columnIndex), findUnit(row.line(), row.cell(columnIndex), title)))
                .toList();
        rejectUnlabelledSummary(values, nanos, columnIndex);
        return nanos;
    }

    /** Drops the rows at the end that have a label such as Total or Mean, and adds a note about them. */
    private List<Row> dropSummaryRows(List<Row> rows) {
        int end = rows.size();
        while (end > 0 && rows.get(end - 1).cells().stream().anyMatch(SUMMARY.asMatchPredicate())) {
            end--;
        }
        if (end == 0) {
            // Every row has such a label, so the labels describe the measurements and do not mark a summary.
            return rows;
        }
        if (end < rows.size()) {
            notes += "; without the summary from line " + rows.get(end).line() + " on";
        }
        return rows.subList(0, end);
    }

    /**
     * Rejects what looks like an unlabelled summary row: a row whose first cell is not numeric although all cells above
     * it are, or a last value that equals the sum of the others.
     */
    private void rejectUnlabelledSummary(List<Row> rows, List<Long> nanos, int columnIndex) {
        int numbered = (int) rows.stream()
                .takeWhile(row -> row.cell(0).matches("[0-9][-0-9:./ TZ]*"))
                .count();
        int last = rows.size() - 1;
        boolean isSum = last >= 3
                && nanos.get(last) > 0
                && nanos.subList(0, last).stream().mapToLong(each -> each).sum() == nanos.get(last);
        if (isSum || (columnIndex > 0 && numbered >= 2 && numbered <= last)) {
            Row row = rows.get(isSum ? last : numbered);
            throw createError(
                    row.line(),
                    "\"" + abbreviate(String.join(" ", row.cells())) + "\" looks like a summary of the times above it;"
                            + " remove it, or make it the first row if it is a measurement");
        }
    }

    /**
     * Rejects a column in which a comma or point could be either a thousands separator or a decimal separator. For
     * example, in a column that also contains 980, the value 1,012 or 1.012 may mean 1012.
     *
     * <p>A point usually marks decimals. A value with a point is therefore rejected only if reading the point as a
     * thousands separator brings the value closer to the column's whole numbers. For example, 12.345 in a column that
     * also contains 12 is accepted as a decimal.
     */
    private void rejectAmbiguousSeparators(List<Row> rows, int columnIndex) {
        int largestWhole = rows.stream()
                .map(row -> WHOLE.matcher(row.cell(columnIndex)))
                .filter(Matcher::matches)
                .mapToInt(whole -> Integer.parseInt(whole.group(1)))
                .max()
                .orElse(-1);
        for (String sign : List.of(",", ".")) {
            List<Row> signed = rows.stream()
                    .filter(row -> row.cell(columnIndex).contains(sign))
                    .toList();
            if (largestWhole < 0
                    || !signed.stream()
                            .allMatch(
                                    row -> GROUPS.matcher(row.cell(columnIndex)).find())) {
                continue;
            }
            for (Row row : signed) {
                String cell = row.cell(columnIndex);
                int leading = Integer.parseInt(cell.split("[,.]", -1)[0]);
                if (sign.equals(",") || largestWhole > Math.sqrt(1000) * leading) {
                    throw createError(
                            row.line(),
                            "\"" + abbreviate(cell) + "\" may be " + cell.replace(sign, "") + " or "
                                    + cell.replace(',', '.')
                                    + ": write the numbers without thousands separators, or all with decimals");
                }
            }
        }
    }

    /**
     * Detects the column separator, and returns it as a regular expression. A comma is not always a separator: in a
     * file with one number per line, it is a decimal comma.
     */
    private String detectSeparator(List<String> data) {
        String second = data.isEmpty() ? "" : data.get(Math.min(1, data.size() - 1));
        if (second.contains("\t") || second.contains(";")) {
            return second.contains("\t") ? "\t" : ";";
        }
        boolean numbers = data.stream().skip(1).allMatch(LatencyFileParser::isDuration);
        boolean single = data.isEmpty()
                || !data.get(0).contains(",")
                || (isDuration(data.get(0)) && column == null && !startsWithRowNumbers(data));
        if (numbers && single) {
            // The file has a single column. Return a separator that occurs in no line, so that each line stays one
            // cell.
            return "\n";
        }
        return second.contains(",") ? "," : SPACES;
    }

    private static boolean isDuration(String line) {
        return VALUE.matcher(line.replace("\"", "")).matches();
    }

    /** Returns whether the numbers before the first comma are row numbers. */
    private static boolean startsWithRowNumbers(List<String> data) {
        return CellSplitter.isRowNumbering(data.stream()
                .filter(line -> line.matches("[0-9]{1,9},.*"))
                .map(line -> line.substring(0, line.indexOf(',')))
                .toList());
    }

    private int findColumn(List<Row> rows, List<String> header) {
        int width = rows.get(rows.size() - 1).cells().size();
        if (column == null && width == 1) {
            return 0;
        }
        String there = header.isEmpty()
                ? "columns 1 to " + width
                : header.stream().map(LatencyFileParser::abbreviate).collect(Collectors.joining(", "));
        if (column == null) {
            throw new ScenarioException(name + " has several columns; name one, like { measured: { file: " + name
                    + ", column: " + (header.size() < width ? width : abbreviate(header.get(width - 1)))
                    + " } } (there are "
                    + there + ")");
        }
        for (int i = 0; i < header.size(); i++) {
            if (header.get(i).equalsIgnoreCase(column.strip())) {
                return i;
            }
        }
        if (column.matches("[0-9]{1,4}") && Integer.parseInt(column) >= 1 && Integer.parseInt(column) <= width) {
            return Integer.parseInt(column) - 1;
        }
        throw new ScenarioException(name + " has no column \"" + column + "\" (there are " + there + ")");
    }

    /**
     * Returns the index of a value's unit in {@link #UNITS}. A unit written after the number takes precedence, then the
     * unit given in the scenario, then a unit in the column header.
     */
    private int findUnit(int line, String cell, String title) {
        Matcher value = VALUE.matcher(cell);
        if (!value.matches()) {
            throw createError(line, "\"" + abbreviate(cell) + "\" is not a duration; write one like 12.3 ms");
        }
        String given = value.group(2) != null ? value.group(2).toLowerCase(Locale.ROOT) : unit != null ? unit : title;
        for (int i = 0; i < UNITS.size(); i++) {
            if (UNITS.get(i).matcher(given).find()) {
                return i;
            }
        }
        throw createError(
                line,
                "\"" + abbreviate(cell) + "\" has no unit; write it into the header, like latency_ms, or into the"
                        + " scenario: { measured: { file: " + name + ", unit: ms } }");
    }

    private long toOneWayNanos(int line, String cell, int unitIndex) {
        Matcher value = VALUE.matcher(cell);
        value.matches();
        BigDecimal nanos = new BigDecimal(value.group(1).replace(',', '.')).scaleByPowerOfTen(3 * unitIndex);
        if (nanos.signum() < 0) {
            throw createError(line, "\"" + cell + "\": a duration must not be negative");
        }
        if (nanos.compareTo(HOUR) > 0) {
            throw createError(line, "\"" + cell + "\" is more than an hour; is this the right column and unit?");
        }
        return (roundTrips ? nanos.divide(TWO) : nanos)
                .setScale(0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    /** Separates the words of a header such as {@code rttMs}, {@code rtt_ms} or {@code RTT (ms)}. */
    private static String splitIntoWords(String header) {
        return header.replaceAll("([a-z])([A-Z])", "$1 $2").replace('_', ' ').toLowerCase(Locale.ROOT);
    }

    private ScenarioException createError(int line, String what) {
        return ScenarioException.at(name, line, 0, what);
    }

    /** Shortens a text to its first 40 characters, for use in messages. */
    static String abbreviate(String text) {
        return text.length() <= 40 ? text : text.substring(0, 40) + "...";
    }

    /** Summarizes the parsed latencies for the user: their number, range and median, and any skipped rows. */
    String summarize(List<Long> nanos) {
        List<Long> sorted = nanos.stream().sorted().toList();
        return String.format(
                        Locale.ROOT,
                        "%d latencies from %.3f to %.3f ms, median %.3f ms%s",
                        sorted.size(),
                        sorted.get(0) / 1e6,
                        sorted.get(sorted.size() - 1) / 1e6,
                        (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2e6,
                        roundTrips ? " (half of each round trip)" : "")
                + notes;
    }
}

package dev.regente.sim.files;

import dev.regente.sim.files.Cells.Row;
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
 * may follow the number, or be given in the header or the scenario. Round-trip times are halved; these are replies to
 * {@code ping}, and columns whose header mentions a round trip. Comments, summary rows such as Total, empty cells and
 * lost probes are skipped.
 */
final class MeasuredTimes {
    private static final BigDecimal HOUR = BigDecimal.valueOf(3_600_000_000_000L);
    private static final BigDecimal TWO = BigDecimal.valueOf(2);
    /**
     * Matches {@code time=12.3 ms} in any language. It does not match the summary of Windows, which has spaces around
     * the equals sign.
     */
    private static final Pattern REPLY = Pattern.compile("\\p{L}([=<])([0-9]+(?:[.,][0-9]+)?) ?ms\\b");

    /** Matches the sequence number of a {@code ping} probe. The next pattern matches the loss rate in its summary. */
    private static final Pattern SEQUENCE = Pattern.compile("(?:seq|req)=([0-9]{1,9})");

    private static final Pattern LOSS = Pattern.compile("[ (]([0-9]{1,3}(?:[.,][0-9]{1,9})?)%(?:\\s|$)");
    /** A whole number with commas or points between thousands. */
    private static final Pattern GROUPS = Pattern.compile("^[1-9][0-9]{0,2}(?:[,.][0-9]{3})++(?![0-9eE])");

    private static final Pattern WHOLE = Pattern.compile("([0-9]{1,3})\\b[^.,]*");
    private static final Pattern SUMMARY =
            Pattern.compile("(?iu)((grand |sub-?)?total( geral)?|sum|soma|mean|average|avg|m[eé]dia"
                    + "|mediana?|min(imum)?|max(imum)?|m[ií]nimo|m[aá]ximo|std(ev|dev)?|desvio([ -]padrão)?|count):?");

    private static final Pattern VALUE = Pattern.compile(
            "([-+]?[0-9]+(?:[.,][0-9]+)?(?:[eE][-+]?[0-9]{1,3})?)\\s*(ns|us|ms|s)?", Pattern.CASE_INSENSITIVE);
    /** Spaces separate columns only before a number, so that a unit stays with its time. */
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
    /** Notes about skipped rows and lost probes, which are appended to the summary. */
    private String leftOut = "";

    /**
     * @param column its name, or its number from 1; null if there is only one
     * @param unit null if the file has it
     */
    MeasuredTimes(String name, String column, String unit) {
        this.name = name;
        this.column = column;
        this.unit = unit;
    }

    List<Long> read(String text) {
        List<String> lines = text.replace('\u00b5', 'u') // the two signs for micro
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
                    throw error(
                            i + 1,
                            "\"" + reply.group().substring(1) + "\" is not an exact time;"
                                    + " measure with a ping that prints fractions of milliseconds");
                }
                nanos.add(nanos(i + 1, reply.group(2), 2));
            }
        }
        noteLoss(lostPercent(lines));
        return nanos;
    }

    /** The share of probes without a reply: by the summary of {@code ping}, or else by the gaps in their numbers. */
    private static double lostPercent(List<String> lines) {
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

    private void noteLoss(double percent) {
        if (percent > 0) {
            leftOut += String.format(
                    Locale.ROOT, "; %.3g%% of the probes were lost, which only network.loss can simulate", percent);
        }
    }

    private List<Long> parseTable(List<String> lines) {
        List<String> data = lines.stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        Pattern separator = Pattern.compile(separator(data));
        List<Row> rows = IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isEmpty() && !lines.get(i).startsWith("#"))
                .mapToObj(i -> new Row(i + 1, lines.get(i), Cells.of(lines.get(i), separator)))
                .toList();
        if (rows.isEmpty()) {
            return List.of();
        }
        boolean hasHeader = rows.get(0).cells().stream()
                .noneMatch(cell -> VALUE.matcher(cell).matches());
        Pattern titles = separator.pattern().equals(SPACES) ? Pattern.compile("\\s+") : separator;
        List<String> header = hasHeader ? Cells.of(rows.get(0).text(), titles) : List.of();
        int place = findColumn(rows, header);
        String title = place < header.size() ? words(header.get(place)) : "";
        roundTrips = ROUND_TRIP.matcher(title).find();
        List<Row> probes = withoutSummaries(rows.subList(hasHeader ? 1 : 0, rows.size()));
        List<Row> values = probes.stream()
                .filter(row -> !LOST.matcher(row.cell(place)).matches())
                .toList();
        noteLoss(100.0 * (probes.size() - values.size()) / probes.size());
        rejectAmbiguousSeparators(values, place);
        List<Long> nanos = values.stream()
                .map(row -> nanos(row.line(), row.cell(place), unitOf(row.line(), row.cell(place), title)))
                .toList();
        rejectUnlabelledSummary(values, nanos, place);
        return nanos;
    }

    /** Leaves out the rows at the end that have a name such as Total or Mean. */
    private List<Row> withoutSummaries(List<Row> rows) {
        int end = rows.size();
        while (end > 0 && rows.get(end - 1).cells().stream().anyMatch(SUMMARY.asMatchPredicate())) {
            end--;
        }
        if (end == 0) {
            return rows; // a column that says of each time what kind it is
        }
        if (end < rows.size()) {
            leftOut += "; without the summary from line " + rows.get(end).line() + " on";
        }
        return rows.subList(0, end);
    }

    /**
     * Rejects what looks like an unlabelled summary row: a row whose first cell is not numeric although all cells above
     * it are, or a last value that equals the sum of the others.
     */
    private void rejectUnlabelledSummary(List<Row> rows, List<Long> nanos, int place) {
        int numbered = (int) rows.stream()
                .takeWhile(row -> row.cell(0).matches("[0-9][-0-9:./ TZ]*"))
                .count();
        int last = rows.size() - 1;
        boolean isSum = last >= 3
                && nanos.get(last) > 0
                && nanos.subList(0, last).stream().mapToLong(each -> each).sum() == nanos.get(last);
        if (isSum || (place > 0 && numbered >= 2 && numbered <= last)) {
            Row row = rows.get(isSum ? last : numbered);
            throw error(
                    row.line(),
                    "\"" + brief(String.join(" ", row.cells())) + "\" looks like a summary of the times above it;"
                            + " remove it, or make it the first row if it is a measurement");
        }
    }

    /**
     * Rejects values such as 1,012 or 1.012 next to 980, where the separator could mark either thousands or decimals. A
     * point usually marks decimals, so it counts as ambiguous only if the integers in the column are closer to the
     * thousands reading: 12.345 next to 12 is accepted.
     */
    private void rejectAmbiguousSeparators(List<Row> rows, int place) {
        int largestWhole = rows.stream()
                .map(row -> WHOLE.matcher(row.cell(place)))
                .filter(Matcher::matches)
                .mapToInt(whole -> Integer.parseInt(whole.group(1)))
                .max()
                .orElse(-1);
        for (String sign : List.of(",", ".")) {
            List<Row> signed =
                    rows.stream().filter(row -> row.cell(place).contains(sign)).toList();
            if (largestWhole < 0
                    || !signed.stream()
                            .allMatch(row -> GROUPS.matcher(row.cell(place)).find())) {
                continue;
            }
            for (Row row : signed) {
                String cell = row.cell(place);
                int leading = Integer.parseInt(cell.split("[,.]", -1)[0]);
                if (sign.equals(",") || largestWhole > Math.sqrt(1000) * leading) {
                    throw error(
                            row.line(),
                            "\"" + brief(cell) + "\" may be " + cell.replace(sign, "") + " or " + cell.replace(',', '.')
                                    + ": write the numbers without thousands separators, or all with decimals");
                }
            }
        }
    }

    /** Returns the column separator as a regular expression. A comma between digits may be a decimal comma instead. */
    private String separator(List<String> data) {
        String second = data.isEmpty() ? "" : data.get(Math.min(1, data.size() - 1));
        if (second.contains("\t") || second.contains(";")) {
            return second.contains("\t") ? "\t" : ";";
        }
        boolean numbers = data.stream().skip(1).allMatch(MeasuredTimes::isValue);
        boolean single = data.isEmpty()
                || !data.get(0).contains(",")
                || (isValue(data.get(0)) && column == null && !isNumbering(data));
        if (numbers && single) {
            return "\n"; // no line contains this
        }
        return second.contains(",") ? "," : SPACES;
    }

    private static boolean isValue(String line) {
        return VALUE.matcher(line.replace("\"", "")).matches();
    }

    /** Returns whether the numbers before the first comma are row numbers. */
    private static boolean isNumbering(List<String> data) {
        return Cells.isRowNumbering(data.stream()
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
                : header.stream().map(MeasuredTimes::brief).collect(Collectors.joining(", "));
        if (column == null) {
            throw new ScenarioException(name + " has several columns; name one, like { measured: { file: " + name
                    + ", column: " + (header.size() < width ? width : brief(header.get(width - 1))) + " } } (there are "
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
     * Returns the index of a value's unit in {@link #UNITS}. The unit after the number takes precedence, then that of
     * the scenario, then that of the header.
     */
    private int unitOf(int line, String cell, String title) {
        Matcher value = VALUE.matcher(cell);
        if (!value.matches()) {
            throw error(line, "\"" + brief(cell) + "\" is not a duration; write one like 12.3 ms");
        }
        String given = value.group(2) != null ? value.group(2).toLowerCase(Locale.ROOT) : unit != null ? unit : title;
        for (int i = 0; i < UNITS.size(); i++) {
            if (UNITS.get(i).matcher(given).find()) {
                return i;
            }
        }
        throw error(
                line,
                "\"" + brief(cell) + "\" has no unit; write it into the header, like latency_ms, or into the"
                        + " scenario: { measured: { file: " + name + ", unit: ms } }");
    }

    private long nanos(int line, String cell, int unitPlace) {
        Matcher value = VALUE.matcher(cell);
        value.matches();
        BigDecimal nanos = new BigDecimal(value.group(1).replace(',', '.')).scaleByPowerOfTen(3 * unitPlace);
        if (nanos.signum() < 0) {
            throw error(line, "\"" + cell + "\": a duration must not be negative");
        }
        if (nanos.compareTo(HOUR) > 0) {
            throw error(line, "\"" + cell + "\" is more than an hour; is this the right column and unit?");
        }
        return (roundTrips ? nanos.divide(TWO) : nanos)
                .setScale(0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    /** Separates the words of a header such as {@code rttMs}, {@code rtt_ms} or {@code RTT (ms)}. */
    private static String words(String header) {
        return header.replaceAll("([a-z])([A-Z])", "$1 $2").replace('_', ' ').toLowerCase(Locale.ROOT);
    }

    private ScenarioException error(int line, String what) {
        return ScenarioException.at(name, line, 0, what);
    }

    /** The beginning of a long text, for messages. */
    static String brief(String text) {
        return text.length() <= 40 ? text : text.substring(0, 40) + "...";
    }

    /** Describes what was read. */
    String summary(List<Long> nanos) {
        List<Long> sorted = nanos.stream().sorted().toList();
        return String.format(
                        Locale.ROOT,
                        "%d times from %.3f to %.3f ms, median %.3f ms%s",
                        sorted.size(),
                        sorted.get(0) / 1e6,
                        sorted.get(sorted.size() - 1) / 1e6,
                        (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2e6,
                        roundTrips ? " (half of each round trip)" : "")
                + leftOut;
    }
}

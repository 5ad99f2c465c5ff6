package dev.regente.sales.file.parse;

import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.HeadingPatterns;
import dev.regente.sales.table.ParsedDate;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.Table;
import dev.regente.sales.table.TableFile;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the date of a line, with its time if the file says that this is in UTC. The time may have a column of its own,
 * and the zone may stand in a cell, a heading or another column. Not thread-safe.
 */
public final class DateReader {
    private static final String TIME_WORD = "\\b(time|hora|horario|hour|uhrzeit|zeit)\\b";
    private static final String DATE_WORD = "\\b(date|data|fecha|datum)\\b";
    private static final Pattern TIME_HEADING = Pattern.compile("((sale|order|transaction|payment|created|creation) )?"
            + TIME_WORD + "( d[ao] (venda|compra|pedido|transacao|pagamento)| of (sale|day))?");
    private static final Pattern ZONE_HEADING = Pattern.compile(
            "(time ?)?zone( name| id| offset)?|tz|(utc |tz )?offset|fuso( horario)?|zona( horaria)?|zeitzone");
    private static final Pattern OTHER_ZONE = Pattern.compile("\\b(local|brt|utc|gmt)\\b");

    /** Matches the part of a heading that names a zone other than UTC. */
    private static final Pattern LOCAL_ZONE = Pattern.compile(" ?\\b(local|((?<= )horario )?(de )?brasilia|brt"
            + "|[ecmp][sd]t|ces?t|(america|europe|asia) .+|(utc|gmt) 0*[1-9]\\d*( \\d+)?)\\b");

    /** Matches a part of a date that gives a time other than midnight. */
    private static final Pattern TIME_OF_DAY = Pattern.compile("[1-9]0?[:h]|[:h]0?[1-9]|^\\d{5}[.,]0*[1-9]");

    private static final Pattern WITHOUT_ZONE = Pattern.compile("[\\d:.]*");

    /** A time as a spreadsheet stores it: a fraction of a day. */
    private static final Pattern SERIAL_TIME = Pattern.compile("(?:0|\\d{5})[.,](\\d+)");

    private final int dateColumn;
    private final int timeColumn;
    private final int zoneColumn;
    private final boolean isDateInUtc;
    private final boolean headingEndsWithUtc;
    private final boolean isTimeInUtc;
    private final CellValueCache<Optional<ParsedDate>> cells;
    private final Set<Integer> usedColumns = new HashSet<>();

    DateReader(TableFile file) {
        ColumnMapping columns = file.columns();
        cells = new CellValueCache<>(text -> ParsedDate.parseCellAsWritten(text, file.uses1904Dates()));
        dateColumn = columns.hasField(SaleField.DATE) ? columns.getFirstColumnIndex(SaleField.DATE) : -1;
        String heading = dateColumn < 0 ? "" : columns.normalizedHeading(dateColumn);
        isDateInUtc = HeadingPatterns.namesUtc(heading);
        headingEndsWithUtc = isDateInUtc && heading.matches(".+ (utc|gmt|z)( 0.*)?");
        boolean mayBeUtc =
                dateColumn >= 0 && (isDateInUtc || !OTHER_ZONE.matcher(heading).find());
        Predicate<String> isTime =
                name -> mayBeUtc && isTimeHeading(HeadingPatterns.removeUtc(name), HeadingPatterns.removeUtc(heading));
        Predicate<String> isLocalTime = name -> LOCAL_ZONE.matcher(name).find()
                && isTimeHeading(LOCAL_ZONE.matcher(name).replaceAll("").strip(), heading);
        Predicate<String> isLocalDate = LOCAL_ZONE.asPredicate().and(name -> name.matches(".*" + DATE_WORD + ".*"));
        // Of a local time and a time in UTC, the date belongs to the one whose heading agrees with its own.
        int agreeing = findColumn(columns, isTime.and(name -> HeadingPatterns.namesUtc(name) == isDateInUtc));
        int local = isDateInUtc || findColumn(columns, isLocalDate) >= 0 ? -1 : findColumn(columns, isLocalTime);
        boolean isDateLocal = local >= 0 && (agreeing < 0 || local < agreeing);
        timeColumn = isDateLocal ? -1 : agreeing >= 0 ? agreeing : findColumn(columns, isTime);
        isTimeInUtc = timeColumn >= 0 && HeadingPatterns.namesUtc(columns.normalizedHeading(timeColumn));
        zoneColumn = mayBeUtc ? findColumn(columns, ZONE_HEADING.asMatchPredicate()) : -1;
    }

    /** Returns whether a heading is a usual one for times, or that of the dates with a word for time, like "purchase time". */
    private static boolean isTimeHeading(String name, String dateHeading) {
        return TIME_HEADING.matcher(name).matches()
                || (!name.equals(dateHeading)
                        && name.replaceFirst(TIME_WORD, "#").equals(dateHeading.replaceFirst(DATE_WORD, "#")));
    }

    private static int findColumn(ColumnMapping columns, Predicate<String> heading) {
        return columns.unknownColumns().stream()
                .filter(index -> heading.test(columns.normalizedHeading(index)))
                .findFirst()
                .orElse(-1);
    }

    /** Returns the columns of times and of zones, each of which may be -1. */
    List<Integer> timeAndZoneColumns() {
        return List.of(timeColumn, zoneColumn);
    }

    /** Returns the columns that have supplied a time in UTC, or said that one is, so far. */
    public Set<Integer> usedColumns() {
        return usedColumns;
    }

    /** Returns a workbook's line with the time of its date cell written out, if that time is in UTC. */
    public Table.Line withTimeOfDateCell(Table.Line line) {
        return isUtc(line.cells()) ? line.withTimeIn(dateColumn) : line;
    }

    private boolean isUtc(List<String> line) {
        boolean saysUtc = zoneColumn >= 0 && ParsedDate.isUtc(ColumnMapping.cellAt(line, zoneColumn));
        if (saysUtc) {
            usedColumns.add(zoneColumn);
        }
        return saysUtc || isDateInUtc;
    }

    /** Parses the date of a line, which may have been written on a line above. A time that is unreadable is ignored. */
    Optional<ParsedDate> read(String date, List<String> line) {
        boolean isUtc = isUtc(line);
        String time = timeColumn < 0 ? "" : ColumnMapping.cellAt(line, timeColumn);
        if (time.isEmpty()
                || (!isUtc && !isTimeInUtc && WITHOUT_ZONE.matcher(time).matches())
                || TIME_OF_DAY.matcher(date).find()) {
            return parse(date, isUtc);
        }
        // Only the time is taken from this text, so any day will do.
        Matcher serial = SERIAL_TIME.matcher(time);
        String timed = serial.matches() ? "36526." + serial.group(1) : "2000-01-01 " + time;
        Optional<ParsedDate> clock = parse(timed, isUtc || isTimeInUtc).filter(one -> one.utcTime() != null);
        if (clock.isEmpty()) {
            return cells.apply(date);
        }
        usedColumns.add(timeColumn);
        return cells.apply(date)
                .map(day -> new ParsedDate(
                        day.dayFirst(), day.monthFirst(), clock.get().utcTime()));
    }

    /** Returns whether releases up to 0.9 have found a time in UTC in this date. They ignored what stands in brackets. */
    boolean wasAlwaysUtc(String date) {
        int bracket = Math.max(date.indexOf('('), date.indexOf('['));
        return parse(bracket < 0 ? date : date.substring(0, bracket), bracket < 0 && headingEndsWithUtc)
                .filter(read -> read.utcTime() != null)
                .isPresent();
    }

    /** Parses a cell. With {@code isUtc}, a time that names no zone of its own is in UTC. */
    Optional<ParsedDate> parse(String text, boolean isUtc) {
        Optional<ParsedDate> inUtc = isUtc ? cells.apply(text + " UTC") : Optional.empty();
        return inUtc.filter(date -> date.utcTime() != null).or(() -> cells.apply(text));
    }
}

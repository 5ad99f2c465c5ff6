package dev.regente.sales.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A date parsed from any of the formats that people, spreadsheets and web shops use. A text such as 02/11/2026 is
 * ambiguous, so both interpretations are kept until the rest of the file or the user determines the order.
 *
 * @param dayFirst the date if the day comes before the month; null if there is no such date
 * @param monthFirst the date if the month comes first; null if there is no such date
 * @param utcTime the time of day if these dates are still in UTC; null if no time zone can change them
 */
public record ParsedDate(LocalDate dayFirst, LocalDate monthFirst, LocalTime utcTime) {
    /** The order of day and month if both are numbers. */
    public enum Order {
        DAY_FIRST,
        MONTH_FIRST
    }

    /** The maximum length of a date, including weekday, time and time zone. */
    public static final int MAX_LENGTH = 80;

    private static final LocalDate EPOCH = LocalDate.of(1899, 12, 30);
    private static final LocalDate EPOCH_1904 = LocalDate.of(1904, 1, 1);
    private static final int MIN_SERIAL = 20_000;
    private static final int MAX_SERIAL = 73_050;
    private static final long DAY_MILLIS = 86_400_000;
    private static final int MIN_YEAR = 1900;
    private static final int MAX_YEAR = 2199;

    /** The first letters of the months in English, Portuguese, Spanish and German. */
    private static final List<String> MONTHS = List.of(
            "jan ene",
            "feb fev",
            "mar mrz",
            "apr abr",
            "may mai",
            "jun",
            "jul",
            "aug ago",
            "sep set",
            "oct okt out",
            "nov",
            "dec dez dic");

    private static final String WEEKDAY =
            "(?:(?:dom|seg|ter|qua|qui|sex|sab|lun|martes|mie|jue|vie|sun|mon|tue|wed|thu|fri|sat)[a-z]*(?:-feira)?"
                    + "|(?:mo|di|mi|do|fr|sa|so)(?![a-z])|(?:diens|donners|frei|sams|sonn)tag|mittwoch)";
    private static final Pattern WEEKDAY_AROUND =
            Pattern.compile("^" + WEEKDAY + "[.,]*\\s+|\\s*[(,]?" + WEEKDAY + "[.)]*$");

    private static final String UTC = "z|utc|gmt|(?:utc|gmt)?[+-]00?(?::?00)?";

    /**
     * Matches the time and time zone that may follow a date. Only a time in UTC is converted to the shop's time zone.
     * With any other zone, such as PST or -04:00, the date stays as written.
     */
    private static final Pattern TIME = Pattern.compile(
            "(?:(?<=\\d)t|[\\s,]+(?:(?:as|at|a las?|um|-)\\s+)?)(\\d{1,2})[:h](\\d{2})?(?::(\\d{2}(?:[.,]\\d+)?))?(?:\\s*+(?:min|horas?|hr?s?|uhr)\\b\\.?)?"
                    + "(?:\\s*+([ap])\\.?\\s?m\\.?)?"
                    + "\\s*+(?:(" + UTC + "|[(\\[](?:" + UTC
                    + ")[)\\]])|(?:utc|[a-z]{2,3}t)?(?:[+-]\\d{1,2}(?::?\\d{2})?)?)"
                    + "(?:\\s*[(\\[].*)?$");

    private static final Pattern UTC_NAME = Pattern.compile("(?i)(?:etc/)?(?:" + UTC + ")");

    /** Matches a date and time without a weekday, the search for which is slow. */
    private static final Pattern ONLY_NUMBERS = Pattern.compile("[-+/:.,\\d t]*+(?:z|utc)?");

    private static final Pattern SERIAL = Pattern.compile("(\\d{5}(?:[.,]\\d+)?)( UTC)?");
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-/. ])(\\d{1,2})\\2(\\d{1,2})");
    private static final Pattern YEAR_LAST =
            Pattern.compile("(\\d{1,2})\\s?([-/. ])\\s?(\\d{1,2})\\s?\\2\\s?(\\d{4}|\\d{2})");
    private static final Pattern DIGITS = Pattern.compile("(\\d{2})(\\d{2})(\\d{4})");
    private static final Pattern DIGITS_YEAR_FIRST = Pattern.compile("((?:19|20)\\d{2})(\\d{2})(\\d{2})");
    private static final String SEPARATOR = "(?:del?(?![a-z])|of|[-/.,\\s])+";
    private static final Pattern NAMED = Pattern.compile(
            "(\\d{1,2})(?:o|a|st|nd|rd|th)?(?:" + SEPARATOR + ")?([a-z]{3,10})(?:" + SEPARATOR + ")?(\\d{4}|\\d{2})");
    private static final Pattern NAMED_FIRST =
            Pattern.compile("([a-z]{3,10})[\\s./-]+(\\d{1,2})(?:st|nd|rd|th)?" + SEPARATOR + "(\\d{4}|\\d{2})");
    private static final Pattern NAMED_LAST = Pattern.compile("(\\d{4})[-/ ]([a-z]{3,10})[-/ ](\\d{1,2})");

    public ParsedDate(LocalDate dayFirst, LocalDate monthFirst) {
        this(dayFirst, monthFirst, null);
    }

    /**
     * Parses a date. Returns empty for any other text, for dates that do not exist, and for a date without its year.
     */
    public static Optional<ParsedDate> parse(String written) {
        return parseAsWritten(written).map(date -> date.inZone(ZoneId.systemDefault()));
    }

    private static Optional<ParsedDate> parseAsWritten(String written) {
        String text = TextNormalizer.normalize(written).strip();
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        text = ONLY_NUMBERS.matcher(text).matches()
                ? text
                : WEEKDAY_AROUND.matcher(text).replaceAll("");
        Matcher time = TIME.matcher(text);
        if (!time.find()) {
            return parseDate(text);
        }
        Optional<ParsedDate> day = parseDate(text.substring(0, time.start()));
        return time.group(5) == null ? day : day.map(days -> days.withUtcTime(time));
    }

    private static Optional<ParsedDate> parseDate(String text) {
        Matcher match = YEAR_FIRST.matcher(text);
        if (match.matches()) {
            return parseUnambiguous(match.group(1), match.group(3), match.group(4));
        }
        match = YEAR_LAST.matcher(text);
        if (match.matches()) {
            String first = match.group(1);
            String second = match.group(3);
            String third = match.group(4);
            boolean yearMayBeFirst =
                    match.group(2).equals("-") && match.group(4).length() == 2;
            return parseInBothOrders(first, second, third)
                    // Reject texts such as 26-11-02 and 26/11/02. Read with the year last they would be in 2002, but
                    // they most likely begin with the year 2026.
                    .filter(days ->
                            days.isRecent() || !(yearMayBeFirst || isRecent(createDateOrNull(first, second, third))));
        }
        match = DIGITS.matcher(text);
        if (match.matches()) {
            Optional<ParsedDate> days = parseInBothOrders(match.group(1), match.group(2), match.group(3));
            Matcher yearFirst = DIGITS_YEAR_FIRST.matcher(text);
            return days.isEmpty() && yearFirst.matches()
                    ? parseUnambiguous(yearFirst.group(1), yearFirst.group(2), yearFirst.group(3))
                    : days;
        }
        match = NAMED.matcher(text);
        if (match.matches()) {
            return parseWithMonthName(match.group(3), match.group(2), match.group(1));
        }
        match = NAMED_FIRST.matcher(text);
        if (match.matches()) {
            return parseWithMonthName(match.group(3), match.group(1), match.group(2));
        }
        match = NAMED_LAST.matcher(text);
        return match.matches() ? parseWithMonthName(match.group(1), match.group(2), match.group(3)) : Optional.empty();
    }

    private static Optional<ParsedDate> parseWithMonthName(String year, String month, String day) {
        String prefix = month.substring(0, 3);
        for (int i = 0; i < MONTHS.size(); i++) {
            if (MONTHS.get(i).contains(prefix)) {
                return parseUnambiguous(year, Integer.toString(i + 1), day);
            }
        }
        return Optional.empty();
    }

    private static Optional<ParsedDate> parseUnambiguous(String year, String month, String day) {
        LocalDate only = createDateOrNull(year, month, day);
        return only == null ? Optional.empty() : Optional.of(new ParsedDate(only, only));
    }

    private static Optional<ParsedDate> parseInBothOrders(String first, String second, String year) {
        ParsedDate days = new ParsedDate(createDateOrNull(year, second, first), createDateOrNull(year, first, second));
        return days.dayFirst == null && days.monthFirst == null ? Optional.empty() : Optional.of(days);
    }

    private static LocalDate createDateOrNull(String year, String month, String day) {
        int full = Integer.parseInt(year) + (year.length() == 2 ? 2000 : 0);
        try {
            return full < MIN_YEAR || full > MAX_YEAR
                    ? null
                    : LocalDate.of(full, Integer.parseInt(month), Integer.parseInt(day));
        } catch (DateTimeException e) {
            return null;
        }
    }

    private boolean isRecent() {
        return isRecent(dayFirst != null ? dayFirst : monthFirst);
    }

    private static boolean isRecent(LocalDate day) {
        return day != null
                && Math.abs(day.getYear()
                                - LocalDate.now(ZoneId.systemDefault()).getYear())
                        < 10;
    }

    /** Adds the matched time, unless it is exactly midnight, which stands for a date without a time. */
    private ParsedDate withUtcTime(Matcher time) {
        LocalTime hour;
        try {
            int written = Integer.parseInt(time.group(1));
            int shown = time.group(4) == null
                    ? written
                    : written % 12 + (time.group(4).equals("p") ? 12 : 0);
            hour = LocalTime.of(shown, time.group(2) == null ? 0 : Integer.parseInt(time.group(2)));
        } catch (DateTimeException e) {
            return this;
        }
        return hour.equals(LocalTime.MIDNIGHT)
                        && (time.group(3) == null || time.group(3).matches("[0.,]+"))
                ? this
                : new ParsedDate(dayFirst, monthFirst, hour);
    }

    /** Returns the date in {@code zone}. Only a date with a time in UTC can change. */
    public ParsedDate inZone(ZoneId zone) {
        return utcTime == null
                ? this
                : new ParsedDate(toLocalDate(dayFirst, utcTime, zone), toLocalDate(monthFirst, utcTime, zone));
    }

    private static LocalDate toLocalDate(LocalDate day, LocalTime hour, ZoneId zone) {
        return day == null ? null : LocalDate.ofInstant(day.atTime(hour).toInstant(ZoneOffset.UTC), zone);
    }

    /** Returns the date that results from the given order of day and month, or empty if that date does not exist. */
    public Optional<LocalDate> resolve(Order order) {
        return Optional.ofNullable(order == Order.DAY_FIRST ? dayFirst : monthFirst);
    }

    /** Returns whether the two orders of day and month give two different valid dates. */
    public boolean isAmbiguous() {
        return dayFirst != null && monthFirst != null && !dayFirst.equals(monthFirst);
    }

    /** Returns whether a number is a spreadsheet's serial number of a date in a plausible range. */
    static boolean isSerialDate(BigDecimal number) {
        return number.compareTo(BigDecimal.valueOf(MIN_SERIAL)) >= 0
                && number.compareTo(BigDecimal.valueOf(MAX_SERIAL)) <= 0;
    }

    /**
     * Converts a spreadsheet's serial number, which counts days, to a date. The fraction of the number is the time of
     * day, and is dropped.
     *
     * @param since1904 whether the days are counted from 1904, as on old Macs, instead of from 1900
     */
    static LocalDate ofSerial(BigDecimal number, boolean since1904) {
        return (since1904 ? EPOCH_1904 : EPOCH)
                .plusDays(number.setScale(0, RoundingMode.FLOOR).longValueExact());
    }

    /** Returns the time of day of a spreadsheet's serial number, rounded to milliseconds but never into the next day. */
    static LocalTime timeOfSerial(BigDecimal number) {
        long millis = Math.round((number.doubleValue() - number.longValue()) * DAY_MILLIS);
        return LocalTime.ofNanoOfDay(Math.min(millis, DAY_MILLIS - 1) * 1_000_000);
    }

    /** Returns whether a cell of a column of time zones names UTC. */
    public static boolean isUtc(String zone) {
        return UTC_NAME.matcher(zone).matches();
    }

    /**
     * Parses a cell of a date column. Besides the usual formats, the cell may hold a spreadsheet's serial number (a
     * count of days), or a date such as 02112026 whose leading zero was dropped.
     *
     * @param since1904 whether serial numbers count from 1904, as on old Macs, instead of from 1900
     * @param zone the time zone of the shop, to which a time in UTC is converted
     */
    public static Optional<ParsedDate> parseCell(String written, boolean since1904, ZoneId zone) {
        return parseCellAsWritten(written, since1904).map(date -> date.inZone(zone));
    }

    /** Like {@link #parseCell}, but leaves a time in UTC for {@link #inZone} to convert. */
    public static Optional<ParsedDate> parseCellAsWritten(String written, boolean since1904) {
        if (written.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        Matcher serial = SERIAL.matcher(written);
        if (serial.matches()) {
            BigDecimal number = new BigDecimal(serial.group(1).replace(',', '.'));
            String time = serial.group(2) == null ? "" : " " + timeOfSerial(number) + " UTC";
            return isSerialDate(number) ? parseAsWritten(ofSerial(number, since1904) + time) : Optional.empty();
        }
        return parseAsWritten(written.length() == 7 && written.matches("\\d{7}") ? "0" + written : written);
    }
}

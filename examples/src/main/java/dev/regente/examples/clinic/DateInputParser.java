package dev.regente.examples.clinic;

import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.UserTextSanitizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses dates as people type them, such as {@code 6/1/27}, {@code 06.01.2027}, {@code 2027-01-06}, {@code 6/1}, the
 * name of a weekday, or {@code amanhã} (Portuguese for "tomorrow").
 */
final class DateInputParser {
    private static final Pattern DAY_FIRST = Pattern.compile("(\\d{1,2})[/. -](\\d{1,2})(?:[/. -](\\d{4}|\\d{2}))?");
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})[-/.](\\d{1,2})[-/.](\\d{1,2})");
    private static final List<String> FROM_TODAY = List.of("hoje", "amanha", "depois de amanha");
    private static final List<String> FROM_TODAY_ENGLISH = List.of("today", "tomorrow", "day after tomorrow");

    private DateInputParser() {}

    /**
     * Parses a date with the day before the month. If the year is omitted, returns the next occurrence of that date,
     * which may be today.
     *
     * @throws Refusal with code 400 if there is no such date
     */
    static LocalDate parse(String typed, LocalDate today) {
        try {
            return parseNormalized(UserTextSanitizer.normalize(typed), today);
        } catch (DateTimeException e) {
            throw new Refusal("400", "date.invalid", typed);
        }
    }

    private static LocalDate parseNormalized(String typed, LocalDate today) {
        int days = Math.max(FROM_TODAY.indexOf(typed), FROM_TODAY_ENGLISH.indexOf(typed));
        if (days >= 0) {
            return today.plusDays(days);
        }
        Matcher yearFirst = YEAR_FIRST.matcher(typed);
        if (yearFirst.matches()) {
            return LocalDate.of(parseGroup(yearFirst, 1), parseGroup(yearFirst, 2), parseGroup(yearFirst, 3));
        }
        Matcher dayFirst = DAY_FIRST.matcher(typed);
        if (!dayFirst.matches()) {
            return today.with(TemporalAdjusters.nextOrSame(Specialty.parseWeekday(typed)
                    .orElseThrow(() -> new DateTimeException("not a date or a weekday: " + typed))));
        }
        if (dayFirst.group(3) == null) {
            MonthDay day = MonthDay.of(parseGroup(dayFirst, 2), parseGroup(dayFirst, 1));
            int yearOfDay = day.isBefore(MonthDay.from(today)) ? today.getYear() + 1 : today.getYear();
            // MonthDay.atYear() is not used, because it would turn 29 February into the 28th in a common year.
            return LocalDate.of(yearOfDay, day.getMonth(), day.getDayOfMonth());
        }
        int year = parseGroup(dayFirst, 3);
        return LocalDate.of(year < 100 ? 2000 + year : year, parseGroup(dayFirst, 2), parseGroup(dayFirst, 1));
    }

    private static int parseGroup(Matcher matcher, int group) {
        return Integer.parseInt(matcher.group(group));
    }
}

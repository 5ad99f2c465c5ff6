package dev.regente.labs.grading;

import dev.regente.labs.text.PlainText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the dates in Moodle's grade sheets, in English and Portuguese. These dates spell out the weekday and the
 * month.
 */
public final class MoodleDateParser {
    private static final List<String> MONTHS = List.of(
            "january janeiro",
            "february fevereiro",
            "march marco",
            "april abril",
            "may maio",
            "june junho",
            "july julho",
            "august agosto",
            "september setembro",
            "october outubro",
            "november novembro",
            "december dezembro");

    private static final String TIME = " (?:de )?(?<year>\\d{4}) (?:as |at )?(?<hour>\\d{1,2}):(?<minute>\\d{2})"
            + "(?::\\d{2})?(?: ?(?<half>[ap]) ?m)?";
    private static final Pattern DAY_FIRST =
            Pattern.compile("(?:[a-z]+ ){0,2}(?<day>\\d{1,2}) (?:de )?(?<month>[a-z]{3,})" + TIME);
    private static final Pattern MONTH_FIRST =
            Pattern.compile("(?:[a-z]+ )??(?<month>[a-z]{3,}) (?<day>\\d{1,2})" + TIME);

    private MoodleDateParser() {}

    /**
     * Parses a date in this machine's time zone, which is also used for the deadline. Returns null if the text is not a
     * date.
     */
    public static Instant parse(String text) {
        String plain = PlainText.normalize(text).replaceAll("[^a-z0-9:]+", " ").strip();
        Matcher parts = DAY_FIRST.matcher(plain);
        if (!parts.matches()) {
            parts = MONTH_FIRST.matcher(plain);
            if (!parts.matches()) {
                return null;
            }
        }
        int hour = Integer.parseInt(parts.group("hour"));
        if (parts.group("half") != null && hour <= 12) {
            hour = hour % 12 + (parts.group("half").equals("p") ? 12 : 0);
        }
        try {
            return LocalDateTime.of(
                            Integer.parseInt(parts.group("year")),
                            parseMonth(parts.group("month")),
                            Integer.parseInt(parts.group("day")),
                            hour,
                            Integer.parseInt(parts.group("minute")))
                    .atZone(ZoneId.systemDefault())
                    .toInstant();
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** Returns the number of the month with this full or abbreviated name, or 0 if there is no such month. */
    private static int parseMonth(String name) {
        for (int i = 0; i < MONTHS.size(); i++) {
            for (String month : MONTHS.get(i).split(" ")) {
                if (month.startsWith(name)) {
                    return i + 1;
                }
            }
        }
        return 0;
    }
}

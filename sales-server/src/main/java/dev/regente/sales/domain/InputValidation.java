package dev.regente.sales.domain;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Locale;
import java.util.function.IntPredicate;

/**
 * Validates and normalizes the names, ids, dates and other texts that users enter. Each method returns the accepted
 * value, or throws {@link InvalidInput} with a message for the user. The parameter {@code field} names the input in
 * that error.
 */
public final class InputValidation {
    /** The maximum length of the name of a person, chain or store, in characters. */
    public static final int MAX_NAME = 100;

    /** The maximum length of the reason for voiding a sale or import, in characters. */
    public static final int MAX_REASON = 200;

    /** The maximum length of the product of a sale, in characters. */
    public static final int MAX_PRODUCT = 100;

    /** The maximum length of the note of a sale, in characters. */
    public static final int MAX_NOTE = 200;

    /** The maximum length of an id. */
    public static final int MAX_ID = 64;

    /** The first valid date. */
    public static final LocalDate FIRST_DATE = LocalDate.of(1900, 1, 1);

    /** The last valid date. Years have four digits, because the database compares dates as text. */
    public static final LocalDate LAST_DATE = LocalDate.of(9999, 12, 31);

    private InputValidation() {}

    /**
     * Returns a name without surrounding white space. It must have 1 to {@link #MAX_NAME} characters and no control
     * characters.
     */
    public static String checkName(String field, String text) {
        return checkText(field, text, MAX_NAME);
    }

    /**
     * Returns the reason for voiding a sale or import without surrounding white space. It must have 1 to {@link
     * #MAX_REASON} characters and no control characters.
     */
    public static String checkReason(String text) {
        return checkText("reason", text, MAX_REASON);
    }

    /**
     * Returns an optional text without surrounding white space. It may be empty, and must have at most {@code max}
     * characters and no control characters.
     */
    public static String checkOptionalText(String field, String text, int max) {
        return text.isBlank() ? "" : checkText(field, text, max);
    }

    /** Checks an id: 1 to {@link #MAX_ID} ASCII letters, digits, dots, hyphens and underscores. */
    public static String checkId(String field, String text) {
        if (text.isEmpty() || text.length() > MAX_ID || hasCharacter(text, InputValidation::isForbiddenInId)) {
            throw new InvalidInput(
                    field,
                    "an id must consist of 1 to " + MAX_ID
                            + " letters, digits, dots, hyphens or underscores, such as a UUID");
        }
        return text;
    }

    /**
     * Parses a CNPJ, the Brazilian company number: twelve letters or digits and two digits, with or without the usual
     * punctuation.
     */
    public static String parseCnpj(String text) {
        String plain = text.replaceAll("[\\s./-]", "").toUpperCase(Locale.ROOT);
        if (!plain.matches("[0-9A-Z]{12}[0-9]{2}")) {
            throw new InvalidInput("cnpj", "a CNPJ must have 14 letters or digits, of which the last two are digits");
        }
        return plain;
    }

    /** Parses an ISO date, which must exist and lie in the range from {@link #FIRST_DATE} to {@link #LAST_DATE}. */
    public static LocalDate parseDate(String field, String text) {
        LocalDate date;
        try {
            date = parseIsoDate(text);
        } catch (DateTimeException e) {
            throw new InvalidInput(field, "give an existing date as YYYY-MM-DD, such as 2023-05-15");
        }
        if (date.isBefore(FIRST_DATE) || date.isAfter(LAST_DATE)) {
            throw new InvalidInput(field, "the date must be between " + FIRST_DATE + " and " + LAST_DATE);
        }
        return date;
    }

    /** Like {@link LocalDate#parse}, which is slow for the many dates of an import. */
    private static LocalDate parseIsoDate(String text) {
        boolean isPlain = text.length() == 10
                && text.charAt(4) == '-'
                && text.charAt(7) == '-'
                && areDigits(text, 0, 4)
                && areDigits(text, 5, 7)
                && areDigits(text, 8, 10);
        return isPlain
                ? LocalDate.of(
                        Integer.parseInt(text, 0, 4, 10),
                        Integer.parseInt(text, 5, 7, 10),
                        Integer.parseInt(text, 8, 10, 10))
                : LocalDate.parse(text);
    }

    /** Checks a year of birth: 1900 to the year of {@code today}. */
    public static int checkBirthYear(long year, LocalDate today) {
        if (year < FIRST_DATE.getYear() || year > today.getYear()) {
            throw new InvalidInput(
                    "birthYear",
                    "the year of birth must be between " + FIRST_DATE.getYear() + " and " + today.getYear());
        }
        return (int) year;
    }

    private static String checkText(String field, String text, int max) {
        String stripped = text.strip();
        if (stripped.isEmpty()) {
            throw new InvalidInput(field, field + " must not be empty");
        }
        if (stripped.length() > max) {
            throw new InvalidInput(field, field + " must be at most " + max + " characters");
        }
        if (hasCharacter(stripped, c -> Character.isISOControl(c) || isLineSeparator(c) || isDirectionControl(c))) {
            throw new InvalidInput(field, field + " must not contain control characters");
        }
        return stripped;
    }

    /** Returns whether a part of a text has only ASCII digits. */
    static boolean areDigits(String text, int from, int to) {
        for (int i = from; i < to; i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /** Returns whether any character of a text is a wanted one. A stream or a pattern would slow down imports. */
    static boolean hasCharacter(String text, IntPredicate wanted) {
        for (int i = 0; i < text.length(); i++) {
            if (wanted.test(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isForbiddenInId(int c) {
        return !(c < 128 && Character.isLetterOrDigit(c)) && c != '.' && c != '_' && c != '-';
    }

    /** Returns whether this is the Unicode line or paragraph separator, which many programs treat as a line break. */
    private static boolean isLineSeparator(int c) {
        return c == 0x2028 || c == 0x2029;
    }

    /**
     * Returns whether this character changes the direction of all following text, which would garble any list that
     * shows it.
     */
    private static boolean isDirectionControl(int c) {
        return (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
    }
}

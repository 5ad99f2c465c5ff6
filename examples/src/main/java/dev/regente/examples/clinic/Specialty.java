package dev.regente.examples.clinic;

import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.UserTextSanitizer;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A medical specialty, and the one day of the week on which its doctor sees patients.
 *
 * @param name the specialty, in capitals
 * @param day the day of the week
 */
record Specialty(String name, DayOfWeek day) {
    /** The specialties that are used unless {@code --specialty} is given. */
    static final List<Specialty> DEFAULTS = List.of(
            new Specialty("CLINICO GERAL", DayOfWeek.MONDAY),
            new Specialty("DERMATOLOGISTA", DayOfWeek.WEDNESDAY),
            new Specialty("NUTRICIONISTA", DayOfWeek.FRIDAY));

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("dd/MM/uuuu").withResolverStyle(ResolverStyle.STRICT);
    private static final List<String> DAYS =
            List.of("SEGUNDA-FEIRA", "TERÇA-FEIRA", "QUARTA-FEIRA", "QUINTA-FEIRA", "SEXTA-FEIRA", "SÁBADO", "DOMINGO");

    /** Parses a specialty and its weekday, written like {@code PEDIATRA=SEGUNDA-FEIRA}. */
    static Specialty parse(String text) {
        String[] parts = text.toUpperCase(Locale.ROOT).split("=", -1);
        if (parts.length != 2 || !parts[0].matches("[\\p{L} ]{3,40}") || !DAYS.contains(parts[1])) {
            throw new IllegalArgumentException("'" + text
                    + "' is not a specialty like PEDIATRA=SEGUNDA-FEIRA; days are " + String.join(", ", DAYS));
        }
        return new Specialty(parts[0].strip(), DayOfWeek.of(DAYS.indexOf(parts[1]) + 1));
    }

    /** Returns the Portuguese name of the doctor's weekday, such as {@code SEGUNDA-FEIRA} (Monday). */
    String dayName() {
        return DAYS.get(day.getValue() - 1);
    }

    static String dayName(LocalDate date) {
        return DAYS.get(date.getDayOfWeek().getValue() - 1);
    }

    /**
     * Returns whether a typed name matches this specialty, ignoring case and accents: {@code Clínico Geral} matches
     * CLINICO GERAL.
     */
    boolean hasName(String typed) {
        return UserTextSanitizer.normalize(name).equals(UserTextSanitizer.normalize(typed));
    }

    /**
     * Parses a weekday in Portuguese or English, such as {@code segunda}, {@code Terça-feira} or {@code monday}.
     * Returns empty if {@code typed} is not a weekday.
     */
    static Optional<DayOfWeek> parseWeekday(String typed) {
        String folded = UserTextSanitizer.normalize(typed);
        return Stream.of(DayOfWeek.values())
                .filter(each -> {
                    String portuguese = UserTextSanitizer.normalize(DAYS.get(each.getValue() - 1));
                    return List.of(
                                    portuguese,
                                    portuguese.replace("-feira", ""),
                                    UserTextSanitizer.normalize(each.name()))
                            .contains(folded);
                })
                .findFirst();
    }

    /** Returns the first date, on or after {@code from}, on which the doctor sees patients. */
    LocalDate findNextWorkingDay(LocalDate from) {
        return from.with(TemporalAdjusters.nextOrSame(day));
    }

    /**
     * Parses a date as {@link DateInputParser} does.
     *
     * @throws Refusal with code 400 if there is no such date, or the specialist does not work on that day of the week
     */
    LocalDate parseDate(String text, LocalDate today) {
        LocalDate date = DateInputParser.parse(text, today);
        Refusal.unless(date.getDayOfWeek() == day, "400", "date.other-weekday", name, dayName(), formatDate(date));
        return date;
    }

    static String formatDate(LocalDate date) {
        return DATE.format(date);
    }
}

package dev.regente.sales.domain;

import java.time.LocalDate;

/**
 * A period of days.
 *
 * @param from the first day
 * @param to the last day, included; equal to the first for a single day
 */
public record Period(LocalDate from, LocalDate to) {

    /** All valid dates. */
    public static final Period ALWAYS = new Period(InputValidation.FIRST_DATE, InputValidation.LAST_DATE);

    /** Throws if the end is before the start. */
    public Period {
        if (to.isBefore(from)) {
            throw new InvalidInput("to", "the period ends (" + to + ") before it begins (" + from + ")");
        }
    }
}

package dev.regente.examples.clinic;

import dev.regente.examples.kit.Refusal;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;

/**
 * A patient's appointment with a specialist, or an entry in a waiting list. Patients are identified by their
 * {@linkplain dev.regente.examples.clinic CPF}.
 *
 * @param place the index of the time slot in the day, from 0; values from {@link #WAITING} up are entries in the day's
 *     waiting list
 * @param id the id of the client's request, by which the server recognizes a repeated request
 */
record Booking(String cpf, String name, String specialty, LocalDate day, int place, String id) {
    static final int WAITING = 1000;
    private static final LocalTime FIRST = LocalTime.of(8, 0);
    private static final int MINUTES = 30;

    /** Returns a patient's name in upper case; throws a {@link Refusal} if it is invalid. */
    static String validateName(String typed) {
        Refusal.unless(typed.matches("\\p{L}[\\P{C}\\u200c\\u200d]{1,99}"), "400", "name.invalid");
        return typed.toUpperCase(Locale.ROOT);
    }

    /**
     * Returns the digits of a CPF, which may be typed with dots and hyphen; throws a {@link Refusal} unless there are
     * exactly eleven digits.
     */
    static String validateCpf(String typed) {
        String digits = typed.replaceAll("[.\\-\\s]", "");
        Refusal.unless(digits.matches("[0-9]{11}"), "400", "cpf.invalid");
        return digits;
    }

    Booking withDayAndPlace(LocalDate newDay, int newPlace) {
        return new Booking(cpf, name, specialty, newDay, newPlace, id);
    }

    boolean isWaiting() {
        return place >= WAITING;
    }

    /**
     * Returns whether both bookings have the same request id and day, which means that the client has repeated its
     * request.
     */
    boolean isRepeatOf(Booking other) {
        return id.equals(other.id) && day.equals(other.day);
    }

    String formatTime() {
        return startTime(place).toString();
    }

    static LocalTime startTime(int place) {
        return FIRST.plusMinutes((long) MINUTES * place);
    }

    /**
     * Returns the fields that represent this booking in a reply. For a waiting list entry, the last field is the
     * position in the list instead of the appointment time.
     */
    List<String> toReplyFields() {
        String verb = isWaiting() ? "ESPERA" : "AGEND";
        String when = isWaiting() ? String.valueOf(place - WAITING) : formatTime();
        return List.of(verb, cpf, name, specialty, Specialty.formatDate(day), Specialty.dayName(day), when);
    }

    /** Returns a short description for notices and the audit log. It does not contain the patient's name. */
    String formatLabel() {
        return specialty + " " + Specialty.formatDate(day) + (isWaiting() ? "" : " " + formatTime());
    }
}

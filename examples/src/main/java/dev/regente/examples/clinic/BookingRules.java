package dev.regente.examples.clinic;

import java.time.Clock;
import java.util.List;

/**
 * The clinic's configurable booking rules.
 *
 * @param clock the clock whose time zone determines today's date
 * @param capacity the number of appointments per specialist and day
 * @param vacancyFirst which error a patient gets who already has a booking and asks for a full day: "day is full"
 *     (ERRO-110) if true, and "already booked" (ERRO-111) if false
 * @param shiftTimes whether a cancellation moves later bookings of the day to earlier times
 * @param open whether anybody may look up and cancel any booking
 */
record BookingRules(
        Clock clock,
        List<Specialty> specialties,
        int capacity,
        boolean vacancyFirst,
        boolean shiftTimes,
        boolean open) {}

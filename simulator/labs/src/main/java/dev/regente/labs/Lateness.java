package dev.regente.labs;

import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When submissions are late, and what that costs.
 *
 * @param deadline null if none is late by its time; a platform may mark some as late all the same
 * @param percent of the points, once or for each unit of time that has begun
 * @param unit null for once
 */
record Lateness(Instant deadline, int percent, ChronoUnit unit) {
    private static final Pattern RULE = Pattern.compile("(\\d{1,3})%?(?:/(day|hour|dia|hora))?");

    /**
     * Reads a rule such as {@code 20%}, {@code 10%/day} or {@code 1%/hour}.
     *
     * @param rule null for no penalty
     */
    static Lateness of(Instant deadline, String rule, Words words) {
        if (rule == null) {
            return new Lateness(deadline, 0, null);
        }
        Matcher parts = RULE.matcher(rule.replace(" ", ""));
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > 100) {
            throw new IllegalArgumentException(words.say("no-rule", rule));
        }
        String unit = parts.group(2);
        return new Lateness(
                deadline,
                Integer.parseInt(parts.group(1)),
                unit == null ? null : unit.startsWith("d") ? ChronoUnit.DAYS : ChronoUnit.HOURS);
    }

    boolean isLate(Instant time) {
        return deadline != null && time != null && time.isAfter(deadline);
    }

    /**
     * Returns the percentage of the points that a late submission loses.
     *
     * @param time when it was handed in; null or before the deadline if only the platform knows that it is late
     */
    int penalty(Instant time) {
        return penalty(time, ZoneId.systemDefault());
    }

    /** Days are those of the calendar in this zone: one has 23 or 25 hours when summer time begins or ends. */
    int penalty(Instant time, ZoneId zone) {
        if (unit == null || !isLate(time)) {
            return percent;
        }
        long units = 1 + unit.between(deadline.atZone(zone), time.minusNanos(1).atZone(zone));
        return (int) Math.min(100, percent * units);
    }
}

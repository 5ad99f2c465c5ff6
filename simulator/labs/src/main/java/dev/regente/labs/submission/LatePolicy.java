package dev.regente.labs.submission;

import dev.regente.labs.text.LocalizedTexts;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A deadline and the penalty for missing it.
 *
 * @param deadline the deadline, or null if there is none; the learning platform may still mark submissions as late
 * @param percent the percentage of the points that is deducted, either once or per started day or hour
 * @param unit the period for which the percentage is deducted; null for a one-time deduction
 */
public record LatePolicy(Instant deadline, int percent, ChronoUnit unit) {
    private static final Pattern RULE = Pattern.compile("(\\d{1,3})%?(?:/(day|hour|dia|hora))?");

    /**
     * Reads a rule such as {@code 20%}, {@code 10%/day} or {@code 1%/hour}.
     *
     * @param rule the rule to parse, or null for no penalty
     */
    public static LatePolicy of(Instant deadline, String rule, LocalizedTexts texts) {
        if (rule == null) {
            return new LatePolicy(deadline, 0, null);
        }
        Matcher parts = RULE.matcher(rule.replace(" ", ""));
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > 100) {
            throw new IllegalArgumentException(texts.format("no-rule", rule));
        }
        String unit = parts.group(2);
        return new LatePolicy(
                deadline,
                Integer.parseInt(parts.group(1)),
                unit == null ? null : unit.startsWith("d") ? ChronoUnit.DAYS : ChronoUnit.HOURS);
    }

    boolean isLate(Instant time) {
        return deadline != null && time != null && time.isAfter(deadline);
    }

    /**
     * Returns the percentage of the points that a late submission loses. Call this method only for a submission that is
     * known to be late.
     *
     * @param time the time at which the submission was handed in. If the learning platform has marked the submission as
     *     late, this time may be null or before the deadline; {@code percent} is then deducted once
     */
    public int computePenalty(Instant time) {
        return computePenalty(time, ZoneId.systemDefault());
    }

    /**
     * Returns the penalty as {@link #computePenalty(Instant)} does, but counts calendar days in the given time zone.
     * The zone matters because a day has 23 or 25 hours when daylight saving time changes.
     */
    public int computePenalty(Instant time, ZoneId zone) {
        if (unit == null || !isLate(time)) {
            return percent;
        }
        long units = 1 + unit.between(deadline.atZone(zone), time.minusNanos(1).atZone(zone));
        return (int) Math.min(100, percent * units);
    }
}

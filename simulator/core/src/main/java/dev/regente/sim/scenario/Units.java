package dev.regente.sim.scenario;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats durations like {@code 500ms} and proportions like {@code 1%} or {@code 200ppm}. Values are
 * integers, so no conversion loses precision.
 */
public final class Units {
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,9})?)(ns|us|ms|s|m|h)");
    private static final Pattern SHARE = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,7})?)(%|ppm|ppb)");
    private static final String[] NAMES = {"h", "m", "s", "ms", "us"};
    private static final long[] NANOS = {3_600_000_000_000L, 60_000_000_000L, 1_000_000_000L, 1_000_000L, 1_000L};

    private Units() {}

    /**
     * Parses a duration such as {@code 500ms}, and returns it in nanoseconds. The text {@code 0} is accepted without a
     * unit.
     */
    public static long parseNanos(String text) {
        if (text.equals("0")) {
            return 0;
        }
        Matcher matcher = DURATION.matcher(text);
        if (!matcher.matches()) {
            if (text.startsWith("-")) {
                throw new IllegalArgumentException("\"" + text + "\" is not a valid duration, because it is negative");
            }
            throw new IllegalArgumentException("\"" + text
                    + "\" is not a valid duration; write it like 500ms or 1.5s (units: ns, us, ms, s, m, h)");
        }
        long unit = 1;
        for (int i = 0; i < NAMES.length; i++) {
            unit = NAMES[i].equals(matcher.group(2)) ? NANOS[i] : unit;
        }
        return toLongExact(text, new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(unit)));
    }

    /** Formats a duration in the largest unit that needs no fraction. */
    public static String formatDuration(long nanos) {
        for (int i = 0; i < NAMES.length; i++) {
            if (nanos != 0 && nanos % NANOS[i] == 0) {
                return nanos / NANOS[i] + NAMES[i];
            }
        }
        return nanos + "ns";
    }

    /** Parses a proportion, such as {@code 1%}, to parts per billion. */
    public static long parsePpb(String text) {
        if (text.equals("0")) {
            return 0;
        }
        Matcher matcher = SHARE.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a valid proportion; write it like 1% or 200ppm (units: %, ppm, ppb)");
        }
        long unit = switch (matcher.group(2)) {
            case "%" -> 10_000_000;
            case "ppm" -> 1_000;
            default -> 1;
        };
        return toLongExact(text, new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(unit)));
    }

    /** Formats a proportion in the largest unit that needs no fraction. */
    public static String formatProportion(long ppb) {
        if (ppb % 10_000_000 == 0) {
            return ppb / 10_000_000 + "%";
        }
        return ppb % 1_000 == 0 ? ppb / 1_000 + "ppm" : ppb + "ppb";
    }

    private static long toLongExact(String text, BigDecimal value) {
        try {
            return value.longValueExact();
        } catch (ArithmeticException e) {
            boolean large = value.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0;
            throw new IllegalArgumentException(
                    "\"" + text + "\" is " + (large ? "too large" : "too precise; the smallest steps are 1ns and 1ppb"),
                    e);
        }
    }
}

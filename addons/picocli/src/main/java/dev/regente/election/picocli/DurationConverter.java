package dev.regente.election.picocli;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts command-line values to durations. It accepts values such as {@code 500ms}, {@code 1.5s} and {@code 2m}. */
public final class DurationConverter implements ITypeConverter<Duration> {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(us|ms|s|m|h)");
    /** The longest duration: 100 years, so that sums of durations and times in nanoseconds fit into a long. */
    private static final BigDecimal MOST_NANOS =
            BigDecimal.valueOf(Duration.ofDays(36_500).toNanos());

    @Override
    public Duration convert(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            throw new TypeConversionException("'" + text + "' is not a duration such as 500ms, 1.5s or 2m");
        }
        BigDecimal nanos = new BigDecimal(form.group(1)).multiply(BigDecimal.valueOf(nanosPerUnit(form.group(2))));
        if (nanos.compareTo(MOST_NANOS) > 0) {
            throw new TypeConversionException("'" + text + "' is longer than a hundred years");
        }
        return Duration.ofNanos(nanos.longValue());
    }

    /** Formats a duration in the largest unit that needs no fraction, such as {@code 2m} or {@code 1500ms}. */
    public static String format(Duration duration) {
        long nanos = duration.toNanos();
        for (String unit : new String[] {"h", "m", "s", "ms", "us"}) {
            if (nanos % nanosPerUnit(unit) == 0 && nanos >= nanosPerUnit(unit)) {
                return nanos / nanosPerUnit(unit) + unit;
            }
        }
        return nanos == 0 ? "0ms" : nanos + "ns";
    }

    private static long nanosPerUnit(String unit) {
        return switch (unit) {
            case "us" -> 1_000L;
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            default -> 3_600_000_000_000L;
        };
    }
}

package dev.regente.sim.stats;

/**
 * An estimate with its confidence interval.
 *
 * @param low the lower end, at most the estimate
 * @param high the upper end, at least the estimate
 */
public record Interval(double estimate, double low, double high) {

    /** Whether this value is in the interval, with a tolerance of one part in a billion. */
    public boolean contains(double value) {
        double slack = slack(value);
        return value >= low - slack && value <= high + slack;
    }

    private static double slack(double value) {
        return 1e-9 * Math.max(1, Math.abs(value));
    }

    /** Whether the ends differ by more than the errors of the arithmetic. */
    private boolean hasWidth() {
        return high - low > slack(estimate);
    }

    /** Half the width of the interval. */
    public double halfWidth() {
        return (high - low) / 2;
    }

    /**
     * Returns a text like {@code 12.34 [12.1, 12.6]}, with as many digits as the width of the interval justifies; a
     * hyphen without an estimate.
     */
    @Override
    public String toString() {
        if (Double.isNaN(estimate)) {
            return "-";
        }
        if (!hasWidth()) {
            return Numbers.plain(estimate);
        }
        return format(estimate) + " [" + format(low) + ", " + format(high) + "]";
    }

    /** Formats a number with as many digits as the width of the interval justifies. */
    private String format(double value) {
        return Numbers.fixed(value, decimals());
    }

    /** The number of decimal places that the width of the interval justifies; -1 if it has no width. */
    int decimals() {
        return hasWidth() ? Math.min(12, Math.max(0, 2 - (int) Math.floor(Math.log10(high - low)))) : -1;
    }
}

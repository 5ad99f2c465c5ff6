package dev.regente.sim.stats;

/**
 * An estimate with its confidence interval.
 *
 * @param low the lower end, at most the estimate
 * @param high the upper end, at least the estimate
 */
public record ConfidenceInterval(double estimate, double low, double high) {

    /** Returns true if the value is in the interval, with a tolerance of one part in a billion. */
    public boolean contains(double value) {
        double slack = computeTolerance(value);
        return value >= low - slack && value <= high + slack;
    }

    private static double computeTolerance(double value) {
        return 1e-9 * Math.max(1, Math.abs(value));
    }

    /** Returns true if the two ends differ by more than floating-point rounding errors. */
    private boolean hasWidth() {
        return high - low > computeTolerance(estimate);
    }

    /** Returns half the width of the interval. */
    public double halfWidth() {
        return (high - low) / 2;
    }

    /**
     * Formats the interval like {@code 12.34 [12.1, 12.6]}, with more decimal places the narrower the interval is.
     * Returns a hyphen if the estimate is NaN.
     */
    @Override
    public String toString() {
        if (Double.isNaN(estimate)) {
            return "-";
        }
        if (!hasWidth()) {
            return NumberFormatting.formatPlain(estimate);
        }
        return format(estimate) + " [" + format(low) + ", " + format(high) + "]";
    }

    /** Formats a number with as many digits as the width of the interval justifies. */
    private String format(double value) {
        return NumberFormatting.formatFixed(value, chooseDecimalPlaces());
    }

    /** Returns the number of decimal places that the width of the interval justifies, or -1 if the width is zero. */
    int chooseDecimalPlaces() {
        return hasWidth() ? Math.min(12, Math.max(0, 2 - (int) Math.floor(Math.log10(high - low)))) : -1;
    }
}

package dev.regente.sim.stats;

/**
 * The name that {@link ConfidenceInterval} had in release 0.5.
 *
 * @deprecated use {@link ConfidenceInterval}
 */
@Deprecated
public record Interval(double estimate, double low, double high) {

    static Interval of(ConfidenceInterval interval) {
        return new Interval(interval.estimate(), interval.low(), interval.high());
    }

    /** See {@link ConfidenceInterval#contains}. */
    public boolean contains(double value) {
        return toConfidenceInterval().contains(value);
    }

    /** See {@link ConfidenceInterval#halfWidth}. */
    public double halfWidth() {
        return toConfidenceInterval().halfWidth();
    }

    @Override
    public String toString() {
        return toConfidenceInterval().toString();
    }

    private ConfidenceInterval toConfidenceInterval() {
        return new ConfidenceInterval(estimate, low, high);
    }
}

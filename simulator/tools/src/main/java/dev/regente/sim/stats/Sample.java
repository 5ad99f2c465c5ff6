package dev.regente.sim.stats;

import java.util.Arrays;
import java.util.Objects;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A sample of measured numbers, with its summary statistics. It stores every number (8 bytes each) in insertion order,
 * so adding the same numbers in the same order gives bit-identical results. Not thread-safe.
 */
public class Sample {
    private double[] values = new double[64];
    private int size;
    private double[] sorted;

    /**
     * Adds a number.
     *
     * @throws IllegalArgumentException if it is not finite
     */
    public void add(double value) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            throw new IllegalArgumentException("a sample holds finite numbers, not " + value);
        }
        if (size == values.length) {
            values = Arrays.copyOf(values, Math.addExact(size, size));
        }
        values[size++] = value;
        sorted = null;
    }

    /** Returns how many numbers the sample contains. */
    public int size() {
        return size;
    }

    /** Returns the number at {@code index}, in insertion order. */
    public double get(int index) {
        return values[Objects.checkIndex(index, size)];
    }

    /** Returns the mean, or NaN if the sample is empty. */
    public double mean() {
        return Arrays.stream(values, 0, size).average().orElse(Double.NaN);
    }

    /** Returns the sample standard deviation, or 0 if there are fewer than two numbers. */
    public double standardDeviation() {
        double mean = mean();
        double squares = 0;
        for (int i = 0; i < size; i++) {
            squares += (values[i] - mean) * (values[i] - mean);
        }
        return size < 2 ? 0 : Math.sqrt(squares / (size - 1));
    }

    /** Returns the standard error of the mean. */
    public double standardError() {
        return standardDeviation() / Math.sqrt(size);
    }

    /** Returns the smallest number. */
    public double min() {
        return quantile(0);
    }

    /** Returns the largest number. */
    public double max() {
        return quantile(1);
    }

    /**
     * Returns a quantile, such as the 95th percentile for a {@code share} of 0.95. This is the smallest number in the
     * sample such that at least the fraction {@code share} of all numbers are less than or equal to it. Returns NaN if
     * the sample is empty.
     */
    public double quantile(double share) {
        return size == 0 ? Double.NaN : sortedValues()[Math.max(0, (int) Math.ceil(share * size) - 1)];
    }

    /**
     * Returns the median. For an even number of values, this is the mean of the two middle ones, as in other statistics
     * programs.
     */
    public double median() {
        return size == 0 ? Double.NaN : (sortedValues()[(size - 1) / 2] + sortedValues()[size / 2]) / 2;
    }

    /** Returns all numbers in ascending order. The caller must not modify the array. */
    double[] sortedValues() {
        if (sorted == null) {
            sorted = Arrays.copyOf(values, size);
            Arrays.sort(sorted);
        }
        return sorted;
    }

    /**
     * Returns the mean with its 95 % confidence interval, based on Student's t-distribution. The interval has zero
     * width if there are fewer than two numbers.
     */
    public ConfidenceInterval meanWithConfidenceInterval() {
        double mean = mean();
        double half = size < 2 ? 0 : TDistribution.of(size - 1.0).inverseSurvivalProbability(0.025) * standardError();
        return new ConfidenceInterval(mean, mean - half, mean + half);
    }
}

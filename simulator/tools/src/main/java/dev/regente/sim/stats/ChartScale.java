package dev.regente.sim.stats;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * Maps the values of a chart axis to pixel positions between {@code from} and {@code to}.
 *
 * @param low the value that is drawn at the pixel position {@code from}
 * @param high the value that is drawn at the pixel position {@code to}
 * @param ticks the values that get a tick and a label
 */
record ChartScale(double low, double high, boolean logarithmic, List<Double> ticks, double from, double to) {
    private static final int[] ROUND = {1, 2, 5, 10};
    private static final int MAX_TICKS = 6;

    /** Creates a scale that covers the range of the given numbers and ends at round values. */
    static ChartScale of(DoubleSummaryStatistics numbers, boolean logarithmic, double from, double to) {
        return logarithmic
                ? createLogarithmic(numbers.getMin(), numbers.getMax(), from, to)
                : createLinear(numbers.getMin(), numbers.getMax(), from, to);
    }

    private static ChartScale createLinear(double min, double max, double from, double to) {
        double low = min > 0 && min < 0.4 * max ? 0 : min;
        double high = max > low ? max : low + Math.max(1, Math.abs(low) / 10);
        double step = roundUpToTickValue((high - low) / (MAX_TICKS - 1));
        long first = (long) Math.floor(low / step + 1e-9);
        long last = (long) Math.ceil(high / step - 1e-9);
        List<Double> ticks = new ArrayList<>();
        for (long i = first; i <= last; i++) {
            ticks.add(i * step);
        }
        return new ChartScale(first * step, last * step, false, ticks, from, to);
    }

    private static ChartScale createLogarithmic(double min, double max, double from, double to) {
        if (min <= 0) {
            throw new IllegalArgumentException("a logarithmic axis needs numbers above 0, not "
                    + NumberFormatting.formatPlain(min) + "; leave this axis out of --log");
        }
        List<Double> all = new ArrayList<>();
        all.add(1 / roundUpToTickValue(1 / min));
        while (all.get(all.size() - 1) < max * (1 - 1e-9) || all.size() < 2) {
            all.add(roundUpToTickValue(all.get(all.size() - 1) * 1.01));
        }
        List<Double> ticks = all.size() <= MAX_TICKS + 1
                ? all
                : all.stream().filter(ChartScale::isPowerOfTen).toList();
        return new ChartScale(all.get(0), all.get(all.size() - 1), true, ticks, from, to);
    }

    /** Rounds a number up to the next value of the form 1, 2 or 5 times a power of ten. */
    private static double roundUpToTickValue(double number) {
        double power = Math.pow(10, Math.floor(Math.log10(number) + 1e-9));
        for (int round : ROUND) {
            if (round * power >= number * (1 - 1e-9)) {
                return round * power;
            }
        }
        return 10 * power;
    }

    private static boolean isPowerOfTen(double number) {
        double power = Math.log10(number);
        return Math.abs(power - Math.rint(power)) < 1e-6;
    }

    /** Returns the pixel position of a value. Values outside the scale are clamped to its ends. */
    double toPixel(double number) {
        double inside = Math.min(high, Math.max(low, number));
        double share = logarithmic ? Math.log(inside / low) / Math.log(high / low) : (inside - low) / (high - low);
        return from + share * (to - from);
    }
}

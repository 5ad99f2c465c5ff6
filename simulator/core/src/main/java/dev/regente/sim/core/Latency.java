package dev.regente.sim.core;

import java.util.Collections;
import java.util.List;

/**
 * A probability distribution of durations, such as network or disk latency. Samples are whole nanoseconds, and
 * {@link PortableStrictMath} makes them identical on all platforms.
 */
public sealed interface Latency {

    /**
     * Samples are computed from a uniform random number. This constant is the number of different values that the
     * random number can have.
     */
    long SHARES = 1L << 29;

    /** Draws a random duration from this distribution, in nanoseconds. The random numbers come from {@code stream}. */
    long draw(Choices.Stream stream);

    /** Returns a duration that at most 1 % of the samples exceed. */
    long p99Nanos();

    /** Returns a practical upper bound, which samples almost never exceed. */
    long longestNanos();

    /** Returns whether every sample has the same duration. */
    default boolean isConstant() {
        return false;
    }

    /** Uniformly distributed from {@code loNanos} to {@code hiNanos}; constant if both are equal. */
    record Uniform(long loNanos, long hiNanos) implements Latency {
        /** Rejects an empty range and negative times. */
        public Uniform {
            if (loNanos < 0 || hiNanos < loNanos) {
                throw new IllegalArgumentException("invalid uniform latency from " + loNanos + " to " + hiNanos
                        + " ns: the minimum must not be negative or greater than the maximum");
            }
        }

        @Override
        public long draw(Choices.Stream stream) {
            return stream.between(loNanos, hiNanos);
        }

        @Override
        public long p99Nanos() {
            return hiNanos;
        }

        @Override
        public long longestNanos() {
            return hiNanos;
        }

        @Override
        public boolean isConstant() {
            return loNanos == hiNanos;
        }
    }

    /** Exponentially distributed: mostly short, sometimes long, at most 20 times the mean. */
    record Exponential(long meanNanos) implements Latency {
        /** Rejects negative times. */
        public Exponential {
            if (meanNanos < 0) {
                throw new IllegalArgumentException(
                        "the mean of an exponential latency must not be negative, but is " + meanNanos + " ns");
            }
        }

        @Override
        public long draw(Choices.Stream stream) {
            return (long) (-PortableStrictMath.log(drawUniformFraction(stream)) * meanNanos);
        }

        @Override
        public long p99Nanos() {
            return 5 * meanNanos;
        }

        @Override
        public long longestNanos() {
            return 20 * meanNanos;
        }
    }

    /** Log-normally distributed: mostly near the median, with a long tail, as in real networks. */
    record Lognormal(long medianNanos, long p99Nanos) implements Latency {
        private static final double P99_SIGMAS = 2.3263478740408408;

        /** Rejects a p99 below the median. */
        public Lognormal {
            if (medianNanos <= 0 || p99Nanos < medianNanos) {
                throw new IllegalArgumentException(
                        "invalid lognormal latency with median " + medianNanos + " ns and p99 " + p99Nanos
                                + " ns: the median must be greater than 0, and p99 at least the median");
            }
        }

        @Override
        public long draw(Choices.Stream stream) {
            double sigma = PortableStrictMath.log((double) p99Nanos / medianNanos) / P99_SIGMAS;
            return (long) (medianNanos * PortableStrictMath.exp(drawNormal(stream, sigma)));
        }

        @Override
        public long longestNanos() {
            return 4 * p99Nanos;
        }
    }

    /** Normally distributed; a draw below zero is repeated. */
    record Normal(long meanNanos, long deviationNanos) implements Latency {
        /** Rejects negative times. */
        public Normal {
            if (meanNanos < 0 || deviationNanos < 0) {
                throw new IllegalArgumentException("invalid normal latency with mean " + meanNanos
                        + " ns and deviation " + deviationNanos + " ns: neither may be negative");
            }
        }

        @Override
        public long draw(Choices.Stream stream) {
            double nanos;
            do {
                nanos = meanNanos + drawNormal(stream, (double) deviationNanos);
            } while (nanos < 0);
            return (long) nanos;
        }

        @Override
        public long p99Nanos() {
            return meanNanos + 3 * deviationNanos;
        }

        @Override
        public long longestNanos() {
            return meanNanos + 7 * deviationNanos;
        }
    }

    /**
     * Pareto distributed: every sample is at least {@code leastNanos}. The smaller {@code shape} is, the more often
     * very long durations occur.
     */
    record Pareto(long leastNanos, double shape) implements Latency {
        /** Rejects negative times, shapes above 1000, and shapes of at most 1, for which the mean would be infinite. */
        public Pareto {
            if (leastNanos < 0 || !(shape > 1 && shape <= 1_000)) {
                throw new IllegalArgumentException(
                        "invalid Pareto latency with minimum " + leastNanos + " ns and shape " + shape
                                + ": the shape must be greater than 1 and at most 1000, and the minimum must not be negative");
            }
        }

        @Override
        public long draw(Choices.Stream stream) {
            return upperQuantileNanos(drawUniformFraction(stream));
        }

        @Override
        public long p99Nanos() {
            return upperQuantileNanos(0.01);
        }

        @Override
        public long longestNanos() {
            return upperQuantileNanos(1.0 / SHARES);
        }

        /**
         * Returns the duration that is exceeded by the fraction {@code share} of all samples. For example, 0.01 gives
         * the 99th percentile.
         */
        private long upperQuantileNanos(double share) {
            return (long) (leastNanos * PortableStrictMath.exp(-PortableStrictMath.log(share) / shape));
        }
    }

    /**
     * A distribution that picks one duration from a list of measured durations. All entries of the list are equally
     * likely.
     */
    record Measured(List<Long> nanos) implements Latency {
        /** Rejects an empty list and negative times. */
        public Measured {
            nanos = List.copyOf(nanos);
            if (nanos.isEmpty() || nanos.stream().anyMatch(each -> each < 0)) {
                throw new IllegalArgumentException(
                        "a measured latency needs at least one duration, and none may be negative");
            }
        }

        @Override
        public long draw(Choices.Stream stream) {
            return nanos.get(stream.choose(nanos.size()));
        }

        @Override
        public long p99Nanos() {
            return nanos.stream().sorted().toList().get((99 * nanos.size() - 1) / 100);
        }

        @Override
        public long longestNanos() {
            return Collections.max(nanos);
        }
    }

    /**
     * A distribution that adds a constant to each sample of another distribution.
     *
     * @param byNanos the constant to add
     * @param rest the other distribution
     */
    record Shifted(long byNanos, Latency rest) implements Latency {
        @Override
        public long draw(Choices.Stream stream) {
            return byNanos + rest.draw(stream);
        }

        @Override
        public long p99Nanos() {
            return byNanos + rest.p99Nanos();
        }

        @Override
        public long longestNanos() {
            return byNanos + rest.longestNanos();
        }
    }

    /** Draws a uniform number in (0, 1]. Returns 1 if the random stream yields 0. */
    private static double drawUniformFraction(Choices.Stream stream) {
        return 1 - (double) stream.between(0, SHARES - 1) / SHARES;
    }

    /**
     * Draws from the normal distribution around 0, by the Box-Muller transform. Returns 0 if the random stream yields 0
     * twice.
     */
    private static double drawNormal(Choices.Stream stream, double deviation) {
        double radius = StrictMath.sqrt(-2 * PortableStrictMath.log(drawUniformFraction(stream)));
        double angle = 2 * StrictMath.PI * (1 - drawUniformFraction(stream));
        return deviation * radius * PortableStrictMath.cos(angle);
    }

    /** Returns a constant duration. */
    static Latency fixed(long nanos) {
        return new Uniform(nanos, nanos);
    }
}

package dev.regente.sim.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

/** The functions that draw latencies equal those of {@link StrictMath}, with which runs were recorded. */
class PortableStrictMathTest {
    private static final int TRIES = 200_000;
    private static final long STEPS = 1L << 29;

    private final Random random = new Random(21);

    private void assertSameBits(DoubleUnaryOperator actual, DoubleUnaryOperator expected, DoubleSupplier argument) {
        for (int i = 0; i < TRIES; i++) {
            double x = argument.getAsDouble();
            if (Double.doubleToRawLongBits(actual.applyAsDouble(x))
                    != Double.doubleToRawLongBits(expected.applyAsDouble(x))) {
                assertThat(actual.applyAsDouble(x)).as("of " + x).isEqualTo(expected.applyAsDouble(x));
            }
        }
    }

    @Test
    void logEqualsStrictMath() {
        assertSameBits(
                PortableStrictMath::log, StrictMath::log, () -> 1 - (double) random.nextInt((int) STEPS) / STEPS);
        assertSameBits(PortableStrictMath::log, StrictMath::log, () -> 1 - (double) random.nextInt(2_000) / STEPS);
        assertSameBits(PortableStrictMath::log, StrictMath::log, () -> 1 + random.nextInt(1_000_000) / 1e3);
    }

    @Test
    void expEqualsStrictMath() {
        assertSameBits(PortableStrictMath::exp, StrictMath::exp, () -> random.nextGaussian() * 3);
        assertSameBits(PortableStrictMath::exp, StrictMath::exp, () -> random.nextGaussian() * 300);
        assertSameBits(PortableStrictMath::exp, StrictMath::exp, () -> random.nextGaussian() * 1e-8);
    }

    @Test
    void cosEqualsStrictMath() {
        assertSameBits(
                PortableStrictMath::cos,
                StrictMath::cos,
                () -> 2 * Math.PI * ((double) random.nextInt((int) STEPS) / STEPS));
        for (int quarter = 0; quarter < 4; quarter++) {
            long from = quarter * STEPS / 4;
            assertSameBits(
                    PortableStrictMath::cos,
                    StrictMath::cos,
                    () -> 2 * Math.PI * ((double) Math.floorMod(from + random.nextInt(4_000) - 2_000, STEPS) / STEPS));
        }
    }
}

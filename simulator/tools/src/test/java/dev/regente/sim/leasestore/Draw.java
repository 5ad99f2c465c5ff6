package dev.regente.sim.leasestore;

import java.util.SplittableRandom;

/** The random choices of one run. */
final class Draw {
    private final SplittableRandom random;

    Draw(long seed) {
        random = new SplittableRandom(seed);
    }

    @SafeVarargs
    final <T> T pick(T... values) {
        return values[below(values.length)];
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    boolean coin() {
        return random.nextBoolean();
    }

    /** Both bounds are inclusive. */
    long between(long least, long most) {
        return random.nextLong(least, Math.max(least, most) + 1);
    }
}

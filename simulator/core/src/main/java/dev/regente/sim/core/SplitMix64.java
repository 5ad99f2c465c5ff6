package dev.regente.sim.core;

/**
 * The mixing function of the SplitMix64 random number generator (Steele, Lea and Flood). It is implemented here so that
 * a seed gives the same run on every JDK.
 */
public final class SplitMix64 {
    /** The constant that the generator adds to its state before it produces each number. */
    public static final long GAMMA = 0x9E3779B97F4A7C15L;

    private SplitMix64() {}

    /** Scrambles a value so that every input bit affects the whole result. Different inputs give different results. */
    public static long mix(long value) {
        long z = value;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}

package dev.regente.sim.stats;

/**
 * The name that {@link NumberFormatting} had in release 0.5.
 *
 * @deprecated use {@link NumberFormatting}
 */
@Deprecated
public final class Numbers {
    private Numbers() {}

    /** See {@link NumberFormatting#formatPlain}. */
    public static String plain(double value) {
        return NumberFormatting.formatPlain(value);
    }
}

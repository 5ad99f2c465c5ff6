package dev.regente.sim.stats;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats numbers for tables and charts, independently of the locale. */
public final class NumberFormatting {
    private NumberFormatting() {}

    /**
     * Formats a number with eight significant digits, without trailing zeros or an exponent. Returns {@code -} for NaN
     * and infinity.
     */
    public static String formatPlain(double value) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            return "-";
        }
        BigDecimal rounded = new BigDecimal(value, new MathContext(8, RoundingMode.HALF_EVEN));
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }

    /**
     * Formats a number with the given number of decimal places. Falls back to {@link #formatPlain} if {@code decimals}
     * is negative or the number is not finite.
     */
    static String formatFixed(double value, int decimals) {
        return decimals < 0 || !Double.isFinite(value)
                ? formatPlain(value)
                : String.format(Locale.ROOT, "%." + decimals + "f", value);
    }
}

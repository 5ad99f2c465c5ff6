package dev.regente.sim.stats;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats numbers. */
public final class Numbers {
    private Numbers() {}

    /** Formats with eight significant digits, without trailing zeros and exponent; {@code -} for NaN and infinity. */
    public static String plain(double value) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            return "-";
        }
        BigDecimal rounded = new BigDecimal(value, new MathContext(8, RoundingMode.HALF_EVEN));
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }

    /** Formats with this many decimal places; as {@link #plain} if they are negative or the value is not finite. */
    static String fixed(double value, int decimals) {
        return decimals < 0 || !Double.isFinite(value)
                ? plain(value)
                : String.format(Locale.ROOT, "%." + decimals + "f", value);
    }
}

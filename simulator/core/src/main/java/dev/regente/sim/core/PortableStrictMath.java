package dev.regente.sim.core;

/**
 * Logarithm, exponential function and cosine with exactly the results of {@link StrictMath}, also in browsers, whose
 * own functions differ in the last bit. Supports only finite arguments, and for {@link #cos} only those from 0 to 2 pi.
 *
 * <p>Java prescribes the results of fdlibm for {@link StrictMath}. This class uses its methods and coefficients:
 *
 * <pre>
 * Copyright (C) 1993 by Sun Microsystems, Inc. All rights reserved.
 * Developed at SunPro, a Sun Microsystems, Inc. business.
 * Permission to use, copy, modify, and distribute this
 * software is freely granted, provided that this notice
 * is preserved.
 * </pre>
 */
final class PortableStrictMath {
    /**
     * The leading digits of ln 2, with the low bits set to zero. {@code LN2 + LN2_REST} is ln 2 with more precision
     * than one double has.
     */
    private static final double LN2 = 0.6931471803691238;

    private static final double LN2_REST = 1.9082149292705877E-10;

    private static final double[] LOG = {
        0.6666666666666735,
        0.3999999999940942,
        0.2857142874366239,
        0.22222198432149784,
        0.1818357216161805,
        0.15313837699209373,
        0.14798198605116586
    };

    private static final double[] EXP = {
        0.16666666666666602, -0.0027777777777015593, 6.613756321437934E-5, -1.6533902205465252E-6, 4.1381367970572385E-8
    };

    private static final double[] COS = {
        0.0416666666666666,
        -0.001388888888887411,
        2.480158728947673E-5,
        -2.7557314351390663E-7,
        2.087572321298175E-9,
        -1.1359647557788195E-11
    };

    private static final double[] SIN = {
        0.00833333333332249, -0.0001984126982985795, 2.7557313707070068E-6, -2.5050760253406863E-8, 1.58969099521155E-10
    };

    private static final double SIN_FIRST = -0.16666666666666632;

    /**
     * Three ever smaller parts that add up to about pi/2, each with its low bits set to zero. {@link
     * #HALF_PI_REST}{@code [i]} is what remains of pi/2 after the parts 0 to {@code i}.
     */
    private static final double[] HALF_PI = {1.5707963267341256, 6.077100506303966E-11, 2.0222662487111665E-21};

    private static final double[] HALF_PI_REST = {6.077100506506192E-11, 2.0222662487959506E-21, 8.4784276603689E-32};

    private static final double TWO_OVER_PI = 0.6366197723675814;

    private PortableStrictMath() {}

    /** Returns the upper 32 bits of a double: its sign, its exponent and the top of its mantissa. */
    private static int highWord(double x) {
        return (int) (Double.doubleToRawLongBits(x) >> 32);
    }

    private static double withHighWord(double x, int high) {
        return Double.longBitsToDouble(((long) high << 32) | (Double.doubleToRawLongBits(x) & 0xFFFFFFFFL));
    }

    private static double evaluatePolynomial(double x, double... coefficients) {
        double sum = coefficients[coefficients.length - 1];
        for (int i = coefficients.length - 2; i >= 0; i--) {
            sum = coefficients[i] + x * sum;
        }
        return sum;
    }

    /** Returns the natural logarithm of a positive number that is not subnormal. */
    static double log(double x) {
        int bits = highWord(x);
        int fraction = bits & 0xFFFFF;
        int upper = (fraction + 0x95F64) & 0x100000; // nonzero if x is nearer to the next power of two
        int k = (bits >> 20) - 1023 + (upper >> 20);
        double f = withHighWord(x, fraction | (upper ^ 0x3FF00000)) - 1;
        if (((2 + fraction) & 0xFFFFF) < 3) {
            if (f == 0) {
                return k == 0 ? 0 : k * LN2 + k * LN2_REST;
            }
            double rest = f * f * (0.5 - 0.3333333333333333 * f);
            return k == 0 ? f - rest : k * LN2 - ((rest - k * LN2_REST) - f);
        }
        double s = f / (2 + f);
        double z = s * s;
        double w = z * z;
        double even = w * evaluatePolynomial(w, LOG[1], LOG[3], LOG[5]);
        double rest = z * evaluatePolynomial(w, LOG[0], LOG[2], LOG[4], LOG[6]) + even;
        if (((fraction - 0x6147A) | (0x6B851 - fraction)) > 0) {
            double half = 0.5 * f * f;
            return k == 0
                    ? f - (half - s * (half + rest))
                    : k * LN2 - ((half - (s * (half + rest) + k * LN2_REST)) - f);
        }
        return k == 0 ? f - s * (f - rest) : k * LN2 - ((s * (f - rest) - k * LN2_REST) - f);
    }

    /** Returns e raised to the power {@code x}. */
    static double exp(double x) {
        if (x > 709.782712893384) {
            return Double.POSITIVE_INFINITY;
        }
        if (x < -745.1332191019411) {
            return 0;
        }
        int size = highWord(x) & 0x7FFFFFFF;
        int k = 0;
        double high = x;
        double low = 0;
        if (size > 0x3FD62E42) {
            k = size < 0x3FF0A2B2 ? (x < 0 ? -1 : 1) : (int) (1.4426950408889634 * x + (x < 0 ? -0.5 : 0.5));
            high = x - k * LN2;
            low = k * LN2_REST;
        } else if (size < 0x3E300000) {
            return 1 + x;
        }
        double r = high - low;
        double t = r * r;
        double c = r - t * evaluatePolynomial(t, EXP);
        if (k == 0) {
            return 1 - ((r * c) / (c - 2) - r);
        }
        double y = 1 - ((low - (r * c) / (2 - c)) - high);
        if (k == 1024) {
            return y * 2 * 0x1p1023;
        }
        return k >= -1021
                ? withHighWord(y, highWord(y) + (k << 20))
                : withHighWord(y, highWord(y) + ((k + 1000) << 20)) * 0x1p-1000;
    }

    /** Returns the cosine of an angle from 0 to 2 pi. */
    static double cos(double x) {
        int size = highWord(x);
        if (size <= 0x3FE921FB) {
            return cosNearZero(x, 0);
        }
        // Reduce the angle by the nearest multiple of pi/2, and keep the rounding error.
        if (size < 0x4002D97C) {
            int part = size == 0x3FF921FB ? 1 : 0;
            double whole = x - HALF_PI[0] - (part == 0 ? 0 : HALF_PI[1]);
            double y = whole - HALF_PI_REST[part];
            return -sinNearZero(y, (whole - y) - HALF_PI_REST[part]);
        }
        int quarters = (int) (x * TWO_OVER_PI + 0.5);
        double whole = x - quarters * HALF_PI[0];
        double rest = quarters * HALF_PI_REST[0];
        double y = whole - rest;
        for (int i = 1; i < 3 && losesPrecision(size, quarters, y, i == 1 ? 16 : 49); i++) {
            double before = whole;
            double part = quarters * HALF_PI[i];
            whole = before - part;
            rest = quarters * HALF_PI_REST[i] - ((before - whole) - part);
            y = whole - rest;
        }
        double roundingError = (whole - y) - rest;
        return switch (quarters & 3) {
            case 0 -> cosNearZero(y, roundingError);
            case 1 -> -sinNearZero(y, roundingError);
            case 2 -> -cosNearZero(y, roundingError);
            default -> sinNearZero(y, roundingError);
        };
    }

    /**
     * Returns whether subtracting a multiple of pi/2 from an angle has cancelled more than {@code bits} significant
     * bits. The subtraction must then be repeated with more digits of pi/2.
     *
     * @param size the upper 32 bits of the angle
     * @param quarters how many times pi/2 was subtracted
     * @param left the result of the subtraction
     */
    private static boolean losesPrecision(int size, int quarters, double left, int bits) {
        int multiple = switch (quarters) {
            case 2 -> 0x400921FB;
            case 3 -> 0x4012D97C;
            default -> 0x401921FB;
        };
        return size == multiple && (size >> 20) - (highWord(left) >> 20 & 0x7FF) > bits;
    }

    private static double cosNearZero(double x, double roundingError) {
        int size = highWord(x) & 0x7FFFFFFF;
        if (size < 0x3E400000) {
            return 1;
        }
        double z = x * x;
        double r = z * evaluatePolynomial(z, COS);
        if (size < 0x3FD33333) {
            return 1 - (0.5 * z - (z * r - x * roundingError));
        }
        double q = size > 0x3FE90000 ? 0.28125 : Double.longBitsToDouble((long) (size - 0x00200000) << 32);
        return (1 - q) - ((0.5 * z - q) - (z * r - x * roundingError));
    }

    private static double sinNearZero(double x, double roundingError) {
        if ((highWord(x) & 0x7FFFFFFF) < 0x3E400000) {
            return x;
        }
        double z = x * x;
        double v = z * x;
        double r = evaluatePolynomial(z, SIN);
        return x - ((z * (0.5 * roundingError - v * r) - roundingError) - v * SIN_FIRST);
    }
}

package dev.regente.sim.core;

import dev.regente.election.kernel.Kernel;

/**
 * The hash of a whole simulated run. It covers the time, node, kind and content of every event in order, and what each
 * event sent and published. At intervals it also takes in the state of all {@linkplain Kernel kernels}. Equal
 * fingerprints mean equal runs, on every JVM.
 *
 * @param high the upper 64 bits of the hash
 * @param low the lower 64 bits of the hash
 */
public record Fingerprint(long high, long low) {
    /**
     * The letters that select which kinds of input (ingredients) the hash covers: t for time, n for node, k for kind of
     * event, m for message, d for effects, and s for state. They are in the order of the bit flags below.
     */
    public static final String INGREDIENTS = "tnkmds";

    static final int TIME = 1;
    static final int NODE = 2;
    static final int KIND = 4;
    static final int MESSAGE = 8;
    static final int EFFECTS = 16;
    static final int STATE = 32;
    static final int ALL = 63;

    /** Converts letters of {@link #INGREDIENTS} to a bit set. */
    static int parseInputKinds(String letters) {
        int set = 0;
        for (int i = 0; i < letters.length(); i++) {
            int at = INGREDIENTS.indexOf(letters.charAt(i));
            if (at < 0) {
                throw new IllegalArgumentException("invalid fingerprint ingredients \"" + letters
                        + "\"; to choose what the run's fingerprint (hash) covers, use letters from " + INGREDIENTS
                        + " (time, node, kind, message, effects, state)");
            }
            set |= 1 << at;
        }
        if (set == 0) {
            throw new IllegalArgumentException("no fingerprint ingredients were given; choose what the run's"
                    + " fingerprint (hash) covers with at least one of the letters "
                    + INGREDIENTS + " (time, node, kind, message, effects, state)");
        }
        return set;
    }

    /** Parses the result of {@link #toString}. */
    public static Fingerprint parse(String text) {
        if (!text.matches("[0-9a-f]{32}")) {
            throw new IllegalArgumentException("a fingerprint must have 32 hexadecimal digits, not " + text);
        }
        return new Fingerprint(parseHalf(text, 0), parseHalf(text, 16));
    }

    private static long parseHalf(String text, int at) {
        return Long.parseLong(text.substring(at, at + 8), 16) << 32
                | Long.parseLong(text.substring(at + 8, at + 16), 16);
    }

    @Override
    public String toString() {
        return formatHalf(high) + formatHalf(low);
    }

    private static String formatHalf(long half) {
        String digits = Long.toHexString(half);
        return "0".repeat(16 - digits.length()) + digits;
    }

    /** A fingerprint that is updated during a run. */
    static final class FingerprintAccumulator {
        private long high = 0x7265L;
        private long low = 0x6765L;
        private final int selected;
        private FingerprintAccumulator[] separate; // a fingerprint for each kind of input; null unless requested

        FingerprintAccumulator(int ingredients) {
            selected = ingredients;
        }

        boolean includes(int ingredient) {
            return (selected & ingredient) != 0;
        }

        void mix(int ingredient, long value) {
            if ((selected & ingredient) != 0) {
                mix(value);
            }
            if (separate != null) {
                separate[Integer.numberOfTrailingZeros(ingredient)].mix(value);
            }
        }

        /** Mixes in the hash of a value, which is computed only if needed. */
        void mixHashOf(int ingredient, Object value) {
            if (includes(ingredient) || separate != null) {
                mix(ingredient, StableHash.of(value));
            }
        }

        /** From now on, also computes a separate fingerprint for each kind of input. */
        void trackInputKindsSeparately() {
            separate = new FingerprintAccumulator[INGREDIENTS.length()];
            for (int i = 0; i < separate.length; i++) {
                separate[i] = new FingerprintAccumulator(1 << i);
            }
        }

        /** Returns the separate fingerprint of the kind of input at position {@code index} in {@link #INGREDIENTS}. */
        Fingerprint valueOfInputKind(int index) {
            return separate[index].value();
        }

        private void mix(long value) {
            high = (high ^ value) * 0xD6E8FEB86659FD93L;
            high ^= high >>> 32;
            low = Long.rotateLeft(low, 23) * 0x9E3779B97F4A7C15L + value;
        }

        Fingerprint value() {
            return new Fingerprint(SplitMix64.mix(high), SplitMix64.mix(low ^ high));
        }

        boolean hasSameValueAs(FingerprintAccumulator other) {
            return high == other.high && low == other.low;
        }
    }
}

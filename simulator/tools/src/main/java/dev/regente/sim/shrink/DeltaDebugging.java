package dev.regente.sim.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Minimizes a failing input by delta debugging. It tries to remove the whole input, then each half, each quarter and so
 * on down to single elements, as long as the rest still fails (A. Zeller and R. Hildebrandt, "Simplifying and isolating
 * failure-inducing input", 2002).
 */
public final class DeltaDebugging {
    private DeltaDebugging() {}

    /**
     * Returns a sublist of {@code parts} that still fails, and that would no longer fail if any single element were
     * removed.
     *
     * @param fails tests whether a list of elements still causes the failure
     */
    public static <T> List<T> minimize(List<T> parts, Predicate<List<T>> fails) {
        return minimize(parts, fails, () -> true);
    }

    /**
     * Minimizes like {@link #minimize(List, Predicate)}, but returns the smallest failing list so far as soon as {@code
     * mayContinue} is false.
     */
    public static <T> List<T> minimize(List<T> parts, Predicate<List<T>> fails, BooleanSupplier mayContinue) {
        if (!mayContinue.getAsBoolean()) {
            return parts;
        }
        if (parts.isEmpty() || fails.test(List.of())) {
            return List.of();
        }
        List<T> left = parts;
        int before;
        do {
            before = left.size();
            for (int size = Integer.highestOneBit(before) / 2; size >= 1; size /= 2) {
                // Remove from the end first, because later elements depend on earlier ones.
                for (int end = left.size(); end > 0; end = Math.min(left.size(), end - size)) {
                    if (!mayContinue.getAsBoolean()) {
                        return left;
                    }
                    List<T> rest = new ArrayList<>(left.subList(0, Math.max(0, end - size)));
                    rest.addAll(left.subList(end, left.size()));
                    if (!rest.isEmpty() && fails.test(rest)) {
                        left = rest;
                    }
                }
            }
        } while (left.size() < before);
        return left;
    }
}

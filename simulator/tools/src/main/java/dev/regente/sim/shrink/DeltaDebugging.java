package dev.regente.sim.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Minimizes a failing input by delta debugging: tries to remove all of it, then halves, quarters and so on down to
 * single parts, as long as the rest still fails (A. Zeller and R. Hildebrandt, "Simplifying and isolating
 * failure-inducing input", 2002).
 */
public final class DeltaDebugging {
    private DeltaDebugging() {}

    /**
     * Returns a list that still fails, and from which no single part can be left out.
     *
     * @param fails whether these parts still fail
     */
    public static <T> List<T> minimize(List<T> parts, Predicate<List<T>> fails) {
        if (parts.isEmpty() || fails.test(List.of())) {
            return List.of();
        }
        List<T> left = parts;
        int before;
        do {
            before = left.size();
            for (int size = Integer.highestOneBit(before) / 2; size >= 1; size /= 2) {
                // from the end, because late parts depend on earlier ones
                for (int end = left.size(); end > 0; end = Math.min(left.size(), end - size)) {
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

package dev.regente.kit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsCollector;

/** Fails a jqwik property after its last try if a fault, an expectation or an invariant was put to the test in no try. */
final class UntestedLines {
    private final String test = FailedRunReporter.findCallingTest();
    private final Map<String, String> reasons = new LinkedHashMap<>();
    private final Map<String, Set<Integer>> idleTries = new LinkedHashMap<>();
    private final Set<String> tested = new HashSet<>();
    private int tries;

    private UntestedLines() {}

    /**
     * Adds the lines of one run. Outside a property no later run is known of, so this warns at once.
     *
     * @param idle why each line that did nothing was idle
     */
    static void addRun(long seed, Collection<String> lines, Map<String, String> idle) {
        if (!isInProperty()) {
            idle.forEach((line, why) -> FailedRunReporter.warnOnce(
                    line, "NOT CHECKED with seed " + seed + " (further seeds are not listed): " + line + "; " + why));
            return;
        }
        UntestedLines all = Store.getOrCreate(UntestedLines.class, Lifespan.PROPERTY, UntestedLines::new)
                .get();
        int thisTry = Store.getOrCreate(List.of(UntestedLines.class), Lifespan.TRY, () -> ++all.tries)
                .get();
        lines.stream().filter(line -> !idle.containsKey(line)).forEach(all.tested::add);
        if (!idle.isEmpty()) {
            // A check of coverage is jqwik's way to fail a property after its last try.
            StatisticsCollector counts =
                    Statistics.label("runs with something untested").collect("untested");
            if (all.reasons.isEmpty()) {
                counts.coverage(coverage -> all.requireAllTested());
            }
        }
        idle.forEach((line, why) -> {
            all.reasons.putIfAbsent(line, why);
            all.idleTries.computeIfAbsent(line, any -> new HashSet<>()).add(thisTry);
        });
    }

    /** Does not ask jqwik, whose engine may be missing from the class path. */
    static boolean isInProperty() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().startsWith("net.jqwik.engine.execution.")));
    }

    /** A line that is built from the property's parameters may occur in a single try, where it can be idle by chance. */
    private void requireAllTested() {
        reasons.keySet().removeAll(tested);
        List<String> failures = new ArrayList<>();
        reasons.forEach((line, why) -> {
            String message = "NOT CHECKED in any try: " + line + "; " + why;
            if (idleTries.get(line).size() == tries) {
                failures.add(message);
            } else {
                FailedRunReporter.warn(test, message);
            }
        });
        if (!failures.isEmpty()) {
            throw new AssertionError(String.join("\n", failures));
        }
    }
}

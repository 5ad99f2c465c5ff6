package dev.regente.kit;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;

/** Collects the lines of scenarios that did nothing, and warns at the end of a jqwik property of those that acted in no try. */
final class IdleLineWarnings implements Store.CloseOnReset {
    private final String test = FailedRunReporter.findCallingTest();
    private final Map<String, String> reasons = new LinkedHashMap<>();
    private final Set<String> acted = new HashSet<>();

    private IdleLineWarnings() {}

    /**
     * Adds the lines of one run. Outside a property no later run is known of, so this warns at once.
     *
     * @param idle why each line that did nothing was idle
     */
    static void addRun(long seed, List<String> lines, Map<String, String> idle) {
        if (!isInProperty()) {
            idle.forEach((line, why) -> FailedRunReporter.warnOnce(
                    line, "NOT CHECKED with seed " + seed + " (further seeds are not listed): " + line + "; " + why));
            return;
        }
        IdleLineWarnings warnings = Store.getOrCreate(IdleLineWarnings.class, Lifespan.PROPERTY, IdleLineWarnings::new)
                .get();
        idle.forEach(warnings.reasons::putIfAbsent);
        lines.stream().filter(line -> !idle.containsKey(line)).forEach(warnings.acted::add);
    }

    /** Does not ask jqwik, whose engine may be missing from the class path. */
    static boolean isInProperty() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().startsWith("net.jqwik.engine.execution.")));
    }

    @Override
    public void close() {
        reasons.keySet().removeAll(acted);
        reasons.forEach((line, why) -> FailedRunReporter.warn(test, "NOT CHECKED in any try: " + line + "; " + why));
    }
}

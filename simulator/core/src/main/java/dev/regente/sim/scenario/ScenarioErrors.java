package dev.regente.sim.scenario;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Collects the errors in independent parts of a scenario, so that one attempt reports them all, each on its own line. */
final class ScenarioErrors {
    private static final int MAX_ERRORS = 20;

    /** @param isComplete whether the text has all its advice, so that no enclosing key adds an example */
    private record Entry(String text, boolean isComplete) {}

    private static final class Collected extends ScenarioException {
        private final transient List<Entry> entries;

        Collected(List<Entry> entries) {
            super(entries.stream().map(Entry::text).collect(Collectors.joining("\n")), null);
            this.entries = entries;
        }
    }

    /** By their texts without the column, so that a line with the same error in each item is reported once. */
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /** Converts all items, and reports the errors of all. */
    static <A, B> List<B> readAll(List<A> items, Function<A, B> read) {
        ScenarioErrors errors = new ScenarioErrors();
        List<B> values = new ArrayList<>();
        items.forEach(item -> errors.check(() -> values.add(read.apply(item))));
        errors.throwIfAny();
        return values.stream().toList();
    }

    /** Returns the errors with {@code advice} after each that is not yet complete. All are complete then. */
    static ScenarioException complete(ScenarioException errors, String advice) {
        if (errors instanceof DataFilesUnavailableException) {
            return errors;
        }
        return new Collected(listEntries(errors).stream()
                .map(each -> new Entry(each.isComplete() ? each.text() : join(each.text(), advice), true))
                .toList());
    }

    /** Returns the errors with changed texts. */
    static ScenarioException reword(ScenarioException errors, UnaryOperator<String> change) {
        return new Collected(listEntries(errors).stream()
                .map(each -> new Entry(change.apply(each.text()), each.isComplete()))
                .toList());
    }

    private static String join(String text, String advice) {
        return advice.isEmpty() ? text : text + (text.endsWith("?") ? " " : ". ") + advice;
    }

    private static List<Entry> listEntries(ScenarioException e) {
        return e instanceof Collected several ? several.entries : List.of(new Entry(e.getMessage(), false));
    }

    /** Reads one part, and keeps its errors for {@link #throwIfAny}. Returns whether it has none. */
    boolean check(Runnable read) {
        if (entries.size() >= MAX_ERRORS) {
            return false;
        }
        try {
            read.run();
            return true;
        } catch (ScenarioException e) {
            if (e instanceof DataFilesUnavailableException && entries.isEmpty()) {
                throw e; // callers tell this from a mistake by its type
            }
            listEntries(e).forEach(each -> entries.putIfAbsent(each.text().replaceFirst(", column \\d+", ""), each));
            return false;
        }
    }

    void throwIfAny() {
        if (!entries.isEmpty()) {
            throw new Collected(entries.values().stream().limit(MAX_ERRORS).toList());
        }
    }
}

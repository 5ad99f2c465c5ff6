package dev.regente.bench.tool;

import dev.regente.sim.stats.Sample;
import java.util.Locale;

/** Durations of a repeated operation, in milliseconds. */
public final class Timings extends Sample {

    /** Adds a duration in nanoseconds. */
    public void addNanos(long nanos) {
        add(nanos / 1e6);
    }

    /** Adds all durations of {@code others}. */
    public void addAll(Timings others) {
        for (int i = 0; i < others.size(); i++) {
            add(others.get(i));
        }
    }

    /** Returns median, 99th percentile and maximum as three cells of a table. */
    public String formatCells() {
        return size() == 0
                ? "- | - | -"
                : String.format(Locale.ROOT, "%.1f | %.1f | %.1f", quantile(0.5), quantile(0.99), quantile(1));
    }
}

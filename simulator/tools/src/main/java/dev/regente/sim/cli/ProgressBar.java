package dev.regente.sim.cli;

import dev.regente.sim.sweep.SweepRunner;
import java.util.Locale;

/** Formats the progress of a {@linkplain dev.regente.sim.sweep sweep}, with the estimated time left. */
final class ProgressBar {
    private static final int WIDTH = 30;

    private ProgressBar() {}

    /** Returns one line with the bar, the percentage, the number of runs, the speed and the time left. */
    static String format(SweepRunner.Progress state, double seconds) {
        int filled = state.total() == 0 ? WIDTH : (int) ((long) WIDTH * state.done() / state.total());
        double perSecond = (state.done() - state.before()) / Math.max(seconds, 1e-9);
        String left = perSecond == 0
                ? "time left unknown"
                : "about " + formatDuration(Math.round((state.total() - state.done()) / perSecond)) + " left";
        return String.format(
                Locale.ROOT,
                "[%s%s] %3d%%  %d of %d runs, %.0f/s, %s, %d failed",
                "#".repeat(filled),
                ".".repeat(WIDTH - filled),
                state.total() == 0 ? 100 : 100L * state.done() / state.total(),
                state.done(),
                state.total(),
                perSecond,
                left,
                state.failed());
    }

    private static String formatDuration(long seconds) {
        if (seconds < 120) {
            return seconds + " s";
        }
        long minutes = (seconds + 30) / 60;
        return minutes < 120 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
    }
}

package dev.regente.sales.client.view;

import java.io.PrintWriter;

/** A progress bar on one line of the terminal, which is redrawn only when its visible progress changes. */
public final class ProgressBar {
    private static final int WIDTH = 40;
    private static final int COUNT_STEP = 10_000;

    private final PrintWriter out;
    private final int total;
    private final boolean shown;
    private int done;
    private int drawn = -1;

    /**
     * Creates a progress bar.
     *
     * @param total the number of steps, or 0 if it is unknown, in which case only a count is shown
     * @param shown whether to draw the bar at all
     */
    public ProgressBar(PrintWriter out, int total, boolean shown) {
        this.out = out;
        this.total = total;
        this.shown = shown;
    }

    /** Adds {@code more} to the number of completed steps, and redraws the bar if necessary. */
    public void advance(int more) {
        done += more;
        int step = total == 0 ? done / COUNT_STEP : (int) ((long) done * WIDTH / total);
        if (shown && step != drawn) {
            drawn = step;
            out.print("\r" + (total == 0 ? String.valueOf(done) : formatBar(step)));
            out.flush();
        }
    }

    private String formatBar(int filled) {
        return "[" + "#".repeat(filled) + " ".repeat(WIDTH - filled) + "] " + done + "/" + total;
    }

    /** Ends the line of the progress bar, so that further output starts on a new line. */
    public void finish() {
        if (shown && done > 0) {
            out.println();
            out.flush();
        }
    }
}

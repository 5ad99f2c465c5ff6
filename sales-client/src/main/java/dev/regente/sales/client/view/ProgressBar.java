package dev.regente.sales.client.view;

import java.io.PrintWriter;

/** A progress bar on one line of the terminal, redrawn only when it grows. */
public final class ProgressBar {
    private static final int WIDTH = 40;
    private static final int COUNT_STEP = 10_000;

    private final PrintWriter out;
    private final int total;
    private final boolean shown;
    private int done;
    private int drawn = -1;

    /**
     * @param total the number of steps; 0 if unknown, to show only a count
     * @param shown false to draw nothing
     */
    public ProgressBar(PrintWriter out, int total, boolean shown) {
        this.out = out;
        this.total = total;
        this.shown = shown;
    }

    /** Adds completed steps. */
    public void advance(int more) {
        done += more;
        int step = total == 0 ? done / COUNT_STEP : (int) ((long) done * WIDTH / total);
        if (shown && step != drawn) {
            drawn = step;
            out.print("\r" + (total == 0 ? String.valueOf(done) : bar(step)));
            out.flush();
        }
    }

    private String bar(int filled) {
        return "[" + "#".repeat(filled) + " ".repeat(WIDTH - filled) + "] " + done + "/" + total;
    }

    /** Ends the line. */
    public void finish() {
        if (shown && done > 0) {
            out.println();
            out.flush();
        }
    }
}

package dev.regente.sim.explore;

import java.util.Locale;

/** A limit that keeps the explored state space finite, such as the number of crashes or the highest term. */
public enum Bound {
    /** Number of nodes; 0 for the number in the scenario. */
    NODES(0, "N", "Number of nodes."),
    /** Number of lost messages. Unless the network is FIFO, a message that is never delivered is lost anyway. */
    LOSSES(0, "N|any", "Lost messages (0); a set network has no such limit."),
    /** Number of messages that are delivered again. */
    DUPLICATES(0, "N|any", "Duplicated messages (0); a set network has no such limit."),
    /** Number of crashes. */
    CRASHES(0, "N", "Crashes (1 for the library's election, else 0)."),
    /** Number of restarts; by default the number of crashes and lost disks. */
    RESTARTS(-1, "N", "Restarts (one for each crash and each lost or old disk)."),
    /** Number of crashes in which the node also loses its disk. */
    WIPES(0, "N", "Crashes that lose the disk (0)."),
    /** The highest term. */
    TERMS(2, "N", "The highest term (2)."),
    /** Number of timer expiries, over all timers; -1 for any number. */
    TIMERS(-1, "N|any", "Timer expiries, over all nodes (any)."),
    /** Number of clock jumps. */
    TICKS(0, "N", "Clock jumps (0)."),
    /** Length of a clock jump in milliseconds; 0 for half of the timeout or the lease, whichever is longer. */
    TICK_MILLIS(0, "MS", "Length of a clock jump (half of the timeout or the lease, whichever is longer)."),
    /** Clock drift in millionths, fast or slow, chosen for each node in each jump. */
    DRIFT_PPM(0, "PPM", "Clock drift, fast or slow, chosen for each node in each jump (0)."),
    /** Number of connections that open or close after the start. */
    LINKS(0, "N", "Connections that open or close (0)."),
    /** Number of application requests, such as a leadership transfer or a sale. */
    ASKS(0, "N", "Requests of the application, such as a leadership transfer or a sale (0)."),
    /** Number of different values that the application writes, such as sales. */
    VALUES(1, "N", "Different values that are written, such as sales (1)."),
    /** Whether writes take time (1), so that a crash may lose them, or are durable at once (0). */
    SLOW_DISK(1, "0|1", "1: a write completes in a step of its own, and a crash may lose it; 0: at once (1)."),
    /** Number of crashes after which the node's disk is restored from an older copy. */
    RETURNS(0, "N", "Crashes after which the disk is an older copy (0).");

    private final int standard;
    private final String form;
    private final String description;

    Bound(int standard, String form, String description) {
        this.standard = standard;
        this.form = form;
        this.description = description;
    }

    int standard() {
        return standard;
    }

    /** Returns the placeholder for the accepted values in the command's help, such as {@code N|any}. */
    public String form() {
        return form;
    }

    /** Returns the one-line description for the command's help. */
    public String description() {
        return description;
    }

    /** The name in files and messages: lower case with hyphens. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the bound with this name. */
    static Bound of(String word) {
        for (Bound bound : values()) {
            if (bound.word().equals(word)) {
                return bound;
            }
        }
        throw new IllegalArgumentException("there is no bound \"" + word + "\"");
    }
}

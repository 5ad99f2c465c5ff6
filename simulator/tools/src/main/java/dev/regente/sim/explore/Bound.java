package dev.regente.sim.explore;

import java.util.Locale;

/**
 * A kind of limit for the model checker, such as the number of crashes or the highest term. The model checker explores
 * every possible run of a cluster, and these limits keep the number of states finite.
 */
public enum Bound {
    /** The number of nodes, or 0 to use the number in the scenario. */
    NODES(0, "N", "Number of nodes (default: as in the scenario)."),
    /**
     * The maximum number of lost messages. This limit matters mainly if the network delivers messages in order (FIFO).
     * In the other network models a message can stay undelivered forever anyway, which has the same effect as losing
     * it.
     */
    LOSSES(
            0,
            "N|any",
            "Maximum number of lost messages (default: 0). Not needed with --network set, which already"
                    + " loses and duplicates messages without limit."),
    /** The maximum number of messages that are delivered a second time. */
    DUPLICATES(
            0,
            "N|any",
            "Maximum number of duplicated messages (default: 0). Not needed with --network set, which already loses"
                    + " and duplicates messages without limit."),
    /** The maximum number of crashes. */
    CRASHES(0, "N", "Maximum number of crashes (default: 1 for Regente's own election, otherwise 0)."),
    /**
     * The maximum number of restarts. By default, one restart is allowed for each crash and for each lost or restored
     * disk.
     */
    RESTARTS(-1, "N", "Maximum number of restarts (default: the sum of --crashes, --wipes and --returns)."),
    /** Number of crashes in which the node also loses its disk. */
    WIPES(0, "N", "Maximum number of crashes in which the node loses its disk (default: 0)."),
    /** The highest term. */
    TERMS(2, "N", "The highest election term to explore (default: 2)."),
    /** The total number of timer expiries, or -1 for no limit. */
    TIMERS(-1, "N|any", "Maximum number of timer expiries on all nodes together (default: any)."),
    /** The number of clock jumps. In the model checker, time advances only through these jumps. */
    TICKS(0, "N", "Maximum number of clock jumps, the only way in which time advances (default: 0)."),
    /** The length of a clock jump in milliseconds, or 0 for half of the timeout or the lease, whichever is longer. */
    TICK_MILLIS(0, "MS", "Length of a clock jump (default: half of the timeout or the lease, whichever is longer)."),
    /**
     * The clock drift in parts per million. In each jump, each node's clock runs either fast or slow by this amount.
     */
    DRIFT_PPM(
            0,
            "PPM",
            "Clock drift in parts per million: whenever time advances (see --ticks), each node's clock gains or loses"
                    + " this much (default: 0)."),
    /** Number of connections that open or close after the start. */
    LINKS(
            0,
            "N",
            "Maximum number of times that a connection opens or closes, or that cluster.detector begins or ends a suspicion (default: 0; any with a perfect detector; twice the number of nodes with an eventually perfect one)."),
    /** Number of application requests, such as a leadership transfer or a sale. */
    ASKS(0, "N", "Maximum number of application requests, such as a leadership transfer or a sale (default: 0)."),
    /** Number of different values that the application writes, such as sales. */
    VALUES(1, "N", "Number of different values, such as sales, that the application writes (default: 1)."),
    /**
     * A switch rather than a limit: 1 if a disk write takes time, so that a crash may lose it, and 0 if writes are
     * durable at once.
     */
    SLOW_DISK(
            1,
            "0|1",
            "1: a write completes in a separate step, and a crash may lose it; 0: writes are durable at once (default: 1)."),
    /** Number of crashes after which the node's disk is restored from an older copy. */
    RETURNS(0, "N", "Maximum number of crashes after which the disk is restored from an older copy (default: 0).");

    private final int defaultValue;
    private final String valuePlaceholder;
    private final String description;

    Bound(int defaultValue, String valuePlaceholder, String description) {
        this.defaultValue = defaultValue;
        this.valuePlaceholder = valuePlaceholder;
        this.description = description;
    }

    int defaultValue() {
        return defaultValue;
    }

    /** Returns the placeholder for the accepted values in the command's help, such as {@code N|any}. */
    public String form() {
        return valuePlaceholder;
    }

    /** Returns the one-line description for the command's help. */
    public String description() {
        return description;
    }

    /** Returns the name of this bound in options, files and messages, in lower case with hyphens. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the bound with the given name, as returned by {@link #word}. */
    static Bound of(String word) {
        for (Bound bound : values()) {
            if (bound.word().equals(word)) {
                return bound;
            }
        }
        throw new IllegalArgumentException("there is no bound \"" + word + "\"");
    }
}

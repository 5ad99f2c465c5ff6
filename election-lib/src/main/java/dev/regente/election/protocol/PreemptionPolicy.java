package dev.regente.election.protocol;

/**
 * Decides whether a higher-ranked node takes over from a lower-ranked leader.
 *
 * @param kind the policy
 * @param holdDownNanos the <i>hold-down</i>: for {@link Kind#AFTER_STABLE}, how long the node must have been a
 *     follower, with working links to a majority, before it asks for the leadership; otherwise 0
 */
public record PreemptionPolicy(Kind kind, long holdDownNanos) {
    /**
     * The longest hold-down (the wait before a takeover), in days. It is limited because {@link Rule#DAMPED_RETURN}
     * multiplies the hold-down for a node that keeps failing, and the product must not overflow.
     */
    private static final long MAX_DAYS = 365;

    private static final long DAY_NANOS = 86_400_000_000_000L;

    /** The three policies. */
    public enum Kind {
        /** The higher-ranked node never takes over from a healthy leader. */
        STICKY,
        /** The node asks for the leadership once it has been a stable follower for the hold-down. */
        AFTER_STABLE,
        /** The higher-ranked node becomes the leader only if a leadership transfer is requested. */
        MANUAL
    }

    /** Refuses a hold-down that is not positive where one is needed. */
    public PreemptionPolicy {
        if (kind == Kind.AFTER_STABLE && holdDownNanos <= 0) {
            throw new IllegalArgumentException(
                    "the wait before a preferred node takes over (afterStable) must be positive, not " + holdDownNanos
                            + " ns");
        }
        if (holdDownNanos > MAX_DAYS * DAY_NANOS) {
            throw new IllegalArgumentException(
                    "the wait before a preferred node takes over (afterStable) must be at most " + MAX_DAYS + " days,"
                            + " not "
                            + holdDownNanos / DAY_NANOS + ". To turn preemption off, use the policy manual or sticky");
        }
    }

    /** Returns the policy {@link Kind#STICKY}: a healthy leader stays. */
    public static PreemptionPolicy sticky() {
        return new PreemptionPolicy(Kind.STICKY, 0);
    }

    /**
     * Returns the policy {@link Kind#AFTER_STABLE}: the node asks for the leadership after it has been a stable
     * follower for {@code holdDownNanos}.
     */
    public static PreemptionPolicy afterStable(long holdDownNanos) {
        return new PreemptionPolicy(Kind.AFTER_STABLE, holdDownNanos);
    }

    /** Returns the policy {@link Kind#MANUAL}: the node takes the leadership only on request. */
    public static PreemptionPolicy manual() {
        return new PreemptionPolicy(Kind.MANUAL, 0);
    }
}

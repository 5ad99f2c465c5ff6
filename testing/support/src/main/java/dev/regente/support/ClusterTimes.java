package dev.regente.support;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The times of real nodes in a test. A test uses {@link #LONG}, unless it waits for the end of a lease or a timeout.
 *
 * @param heartbeat the time between two heartbeats of the leader
 * @param timeout how long the leader may be silent before it is suspected
 * @param lease how long the leader may act without a renewal
 */
public record ClusterTimes(Duration heartbeat, Duration timeout, Duration lease) {

    /**
     * Times that outlast a stall of eight seconds. A founding, a graceful shutdown and a transfer do not wait for them.
     * These do, so they cannot be much longer: a failover without a resignation, a replaced disk, a start while another
     * voter is down, and the return of a preferred leader.
     */
    public static final ClusterTimes LONG = of(Duration.ofSeconds(10));

    /**
     * The product's default times, for a test that waits for their end. A stall can end any leadership, so such a test
     * must accept any leader and any term.
     */
    public static final ClusterTimes SHORT =
            new ClusterTimes(Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofMillis(600));

    /** Times that outlast any {@linkplain Await wait}, for nodes that never wait for their end, such as the only voter. */
    public static final ClusterTimes ENDLESS = of(Duration.ofMinutes(10));

    /** Returns times with this timeout and lease. */
    public static ClusterTimes of(Duration timeoutAndLease) {
        return new ClusterTimes(Duration.ofMillis(100), timeoutAndLease, timeoutAndLease);
    }

    /** Returns these times with another timeout. A short timeout beside a long lease lets no stall depose a leader. */
    public ClusterTimes withTimeout(Duration other) {
        return new ClusterTimes(heartbeat, other, lease);
    }

    /** Returns these times with another lease. */
    public ClusterTimes withLease(Duration other) {
        return new ClusterTimes(heartbeat, timeout, other);
    }

    /** Returns the shortest hold-down of a preferred leader that these times allow. */
    public Duration holdDown() {
        return lease.plus(heartbeat);
    }

    /** Returns how long a sales server holds a request while it knows no coordinator. With short times that is the real limit. */
    public Duration maxHold() {
        return Collections.max(List.of(Duration.ofSeconds(1), timeout));
    }

    /** Returns these times as options of a command. */
    public List<String> toOptions() {
        return format("--");
    }

    /** Returns these times as properties of the Spring Boot starter. */
    public List<String> toProperties() {
        return format("regente.");
    }

    private List<String> format(String prefix) {
        return List.of(
                prefix + "heartbeat=" + heartbeat.toMillis() + "ms",
                prefix + "timeout=" + timeout.toMillis() + "ms",
                prefix + "lease=" + lease.toMillis() + "ms");
    }
}

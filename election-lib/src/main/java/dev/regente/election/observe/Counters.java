package dev.regente.election.observe;

import dev.regente.election.ElectionMetrics;
import dev.regente.election.RevokeReason;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Collects the metrics of an election in a bounded amount of memory and writes them in the Prometheus text format. Use
 * one object for each node; the elections of a node may share it. Thread-safe.
 *
 * <pre>{@code
 * Counters counters = new Counters();
 * Election election = Election.builder("orders")....metrics(counters).build().start();
 * String page = counters.toPrometheus(Map.of("node", "1"));
 * }</pre>
 */
public final class Counters implements ElectionMetrics {
    /**
     * The maximum number of distinct values of a label. Peers and applications choose these values, and must not be
     * able to fill the memory.
     */
    private static final int MAX_LABELS = 64;

    private static final String OTHERS = "other";
    private static final double[] WRITE_BUCKETS = {0.0001, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.5, 1, 5
    };
    private static final double[] ROUND_TRIP_BUCKETS = {
        0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.5, 1
    };
    private static final double[] SLACK_BUCKETS = {0, 0.01, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 1, 2, 5, 10};
    private static final double[] TENURE_BUCKETS = {0.1, 1, 10, 60, 600, 3600, 6 * 3600, 86_400, 7 * 86_400};
    private static final double[] PAUSE_BUCKETS = {0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 60};

    private final Map<String, LongAdder> elections = new ConcurrentSkipListMap<>();
    private final LongAdder leads = new LongAdder();
    private final Map<String, LongAdder> endedLeads = new ConcurrentSkipListMap<>();
    private final Map<String, LongAdder> missed = new ConcurrentSkipListMap<>();
    private final Map<String, LongAdder> failedCallbacks = new ConcurrentSkipListMap<>();
    private final Map<String, Histogram> echoes = new ConcurrentSkipListMap<>();
    private final Histogram tenure = new Histogram(TENURE_BUCKETS);
    private final Histogram slack = new Histogram(SLACK_BUCKETS);
    private final Histogram writes = new Histogram(WRITE_BUCKETS);
    private final Histogram pauses = new Histogram(PAUSE_BUCKETS);

    /** Creates counters that are all 0. */
    public Counters() {}

    @Override
    public void electionBegan(String cause) {
        add(elections, cause, 1);
    }

    @Override
    public void elected(long token) {
        leads.increment();
    }

    @Override
    public void revoked(RevokeReason reason, long tenureNanos) {
        add(endedLeads, reason.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-'), 1);
        tenure.record(tenureNanos);
    }

    /** Records how much of the lease was left when it was renewed. */
    @Override
    public void leadExtended(long slackNanos) {
        slack.record(slackNanos);
    }

    /** Records how long a write of this node's votes took to reach the disk. */
    @Override
    public void recordDurable(long nanos) {
        writes.record(nanos);
    }

    /** Records the round-trip time of a heartbeat. */
    @Override
    public void echo(int peer, long nanos) {
        getOrCreateForLabel(echoes, Integer.toString(peer), new Histogram(ROUND_TRIP_BUCKETS))
                .record(nanos);
    }

    @Override
    public void heartbeatsMissed(int leader, long count) {
        add(missed, Integer.toString(leader), count);
    }

    @Override
    public void paused(long nanos) {
        pauses.record(nanos);
    }

    @Override
    public void callbackFailed(String callback) {
        add(failedCallbacks, callback, 1);
    }

    private static void add(Map<String, LongAdder> counts, String label, long n) {
        getOrCreateForLabel(counts, label, new LongAdder()).add(n);
    }

    /**
     * Returns the value for a label, and stores {@code fresh} if the label is new. Once the map is full, all new labels
     * share the entry "other".
     */
    private static <V> V getOrCreateForLabel(Map<String, V> all, String label, V fresh) {
        V present = all.get(label);
        if (present != null) {
            return present;
        }
        V other = all.putIfAbsent(all.size() < MAX_LABELS ? label : OTHERS, fresh);
        return other == null ? fresh : other;
    }

    /** Returns the number of elections that began, by cause. */
    public Map<String, Long> elections() {
        return sumByLabel(elections);
    }

    /** Returns the number of leaderships of this node that began. */
    public long leads() {
        return leads.sum();
    }

    /** Returns the number of leaderships of this node that ended, by reason. */
    public Map<String, Long> endedLeads() {
        return sumByLabel(endedLeads);
    }

    /**
     * Returns, for each other node that has been the leader, how many of its heartbeats did not reach this node in
     * time.
     */
    public Map<String, Long> heartbeatsMissed() {
        return sumByLabel(missed);
    }

    /** Returns the number of callbacks of the application that threw an exception, by name. */
    public Map<String, Long> callbackFailures() {
        return sumByLabel(failedCallbacks);
    }

    /** Returns the number of detected pauses of this process. */
    public long pauses() {
        return pauses.count();
    }

    /** Returns how many times a leadership of this node was extended. */
    public long extensions() {
        return slack.count();
    }

    /** Returns the number of completed disk writes of this node's votes. */
    public long writes() {
        return writes.count();
    }

    /** Returns the number of heartbeat round trips that were measured. */
    public long echoes() {
        return echoes.values().stream().mapToLong(Histogram::count).sum();
    }

    private static Map<String, Long> sumByLabel(Map<String, LongAdder> counts) {
        Map<String, Long> sums = new TreeMap<>();
        counts.forEach((label, count) -> sums.put(label, count.sum()));
        return sums;
    }

    /**
     * Returns all metrics in the Prometheus text format 0.0.4.
     *
     * @param labels the labels to add to every line, such as {@code node}; their names consist of letters, digits and _
     */
    public String toPrometheus(Map<String, String> labels) {
        PrometheusText text = new PrometheusText(labels);
        text.writeCounters(
                "regente_elections_total",
                "Times that this node was left without a known leader, by cause: start, silent, released, quorum-lost"
                        + " and others.",
                "cause",
                sumByLabel(elections));
        text.writeCounter("regente_leads_total", "Times that this node became the leader.", leads.sum());
        text.writeCounters(
                "regente_leads_ended_total", "Leaderships of this node that ended.", "reason", sumByLabel(endedLeads));
        text.writeHistogram("regente_lead_tenure_seconds", "How long the leaderships of this node lasted.", tenure);
        text.writeHistogram(
                "regente_lease_slack_seconds", "Time that was left of the lease when it was renewed.", slack);
        text.writeHistogram("regente_record_write_seconds", "Duration of a disk write, mostly its fsync.", writes);
        text.writeHistograms("regente_echo_seconds", "Round-trip time of a heartbeat.", "peer", echoes);
        text.writeCounters(
                "regente_heartbeats_missed_total",
                "Heartbeats of the leader that did not arrive in time.",
                "leader",
                sumByLabel(missed));
        text.writeHistogram(
                "regente_pause_seconds", "Pauses of this process or machine: a timer was 50 ms late or more.", pauses);
        text.writeCounters(
                "regente_callback_failures_total",
                "Callbacks of the application that threw an exception.",
                "callback",
                sumByLabel(failedCallbacks));
        return text.toString();
    }
}

package dev.regente.sales.http.node;

import dev.regente.election.kernel.NodeId;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.SalesLog;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The metrics of the server, in the format of Prometheus. */
public final class ServerMetrics {
    private static final String LIMITED = "regente.http.limited";
    private static final String DROPPED = "regente.http.dropped";

    /**
     * The reason codes of error responses that operators may alert on. Their counters are exported as 0 from startup,
     * so that Prometheus sees the first error as an increase.
     */
    private static final List<String> EXPORTED_REASONS = List.of(
            "busy",
            "coordinator-moved",
            "coordinator-unreachable",
            "database",
            "database-away",
            "internal",
            "no-coordinator",
            "not-committed",
            "outcome-unknown",
            "too-many-attempts",
            "too-many-requests",
            "wrong-login");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final SalesLog log;
    private final MultiGauge lags = MultiGauge.builder("regente.replication.lag.entries")
            .description("How many entries a node is behind the longest log that this node knows of")
            .register(registry);
    private final MultiGauge clocks = MultiGauge.builder("regente.clock.offset.seconds")
            .description(
                    "Seconds by which a node's wall clock is ahead of the cluster's time (or, while that is unknown, of"
                            + " this node's clock)")
            .register(registry);
    private final Counter acknowledged;
    private final Counter repeats;
    private final Map<RequestLabels, Timer> requests = new ConcurrentHashMap<>();

    /**
     * The labels of a request timer. Each label has a limited set of values, so the number of timers is limited too.
     */
    private record RequestLabels(String method, String route, int status) {}

    public ServerMetrics(SalesLog log, SalesDataReader database, NodeHealth health) {
        this.log = log;
        // Leave out two of Micrometer's built-in metrics, whose names violate the Prometheus conventions. The CPU time
        // is registered below under its usual name, process_cpu_seconds_total.
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
        acknowledged = registerCounter("regente.sales.acknowledged", "New sales recorded (status 201)");
        repeats = registerCounter("regente.sales.repeated", "Retries of sales that were already recorded (status 200)");
        EXPORTED_REASONS.forEach(this::registerProblemCounter);
        for (String limit : List.of("session", "address", "login")) {
            registerCounter(LIMITED, "Requests refused by a rate limit", "limit", limit);
        }
        for (String why : List.of("slow", "memory")) {
            registerCounter(DROPPED, "Connections closed because the client read or wrote too slowly", "why", why);
        }
        registerGauge("regente.serving", "1 if this node serves as the coordinator", () -> log.isServing() ? 1 : 0);
        registerGauge("regente.term", "The term of the known leader", () -> {
            ClusterStatus status = log.status();
            return status.leader().isPresent() ? status.term() : 0;
        });
        registerGauge("regente.log.index", "The last index of this node's log", () -> findOwnIndex(log.status()));
        registerGauge(
                "regente.applied.index", "The last log entry applied to this node's database", database::appliedIndex);
        registerGauge(
                "regente.data.age.seconds",
                "Seconds since this node's data was last known to be up to date",
                () -> toAgeSeconds(log.status()));
        registerGauge(
                "regente.trouble",
                "1 if this node is running but can neither coordinate nor answer queries",
                () -> log.status().trouble().isPresent() ? 1 : 0);
        registerGauge(
                "regente.mute",
                "1 if this node currently cannot vote in elections, otherwise 0",
                () -> health.nonVotingReason().isPresent() ? 1 : 0);
        registerGauge(
                "regente.reachable.voters",
                "The voters to which this node is connected, itself included",
                health::reachableVoters);
        registerGauge(
                "regente.foreign.nodes",
                "Reachable nodes of a second cluster of this name; above 0 means a split brain",
                health::foreignNodes);
        registerGauge(
                "regente.node.certificate.expiry.seconds",
                "When the certificate for connections between nodes expires, in seconds since 1970",
                () -> health.nodeCertificateExpiry()
                        .map(end -> (double) end.getEpochSecond())
                        .orElse(Double.NaN));
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        FunctionCounter.builder("process.cpu.seconds", this, m -> readProcessorSeconds())
                .description("Processor time of this process")
                .register(registry);
        new UptimeMetrics().bindTo(registry);
    }

    private static double readProcessorSeconds() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(time -> time.toMillis() / 1000.0)
                .orElse(Double.NaN);
    }

    private void registerGauge(String name, String description, Supplier<Number> reading) {
        Gauge.builder(name, reading).description(description).register(registry);
    }

    private static double toAgeSeconds(ClusterStatus status) {
        return status.ageMillis().isPresent() ? status.ageMillis().getAsLong() / 1000.0 : Double.NaN;
    }

    private static double computeLag(ClusterStatus status, ClusterStatus.Node node) {
        return node.lastIndex().isPresent()
                ? Math.max(0, status.highestIndex() - node.lastIndex().getAsLong())
                : Double.NaN;
    }

    private static double findClockOffset(ClusterStatus status, NodeId id) {
        Duration offset = status.clocks().offsets().get(id);
        return offset == null ? Double.NaN : offset.toMillis() / 1000.0;
    }

    private static long findOwnIndex(ClusterStatus status) {
        return status.findNode(status.self())
                .map(node -> node.lastIndex().orElse(0))
                .orElse(0L);
    }

    private static List<MultiGauge.Row<?>> createRows(
            ClusterStatus status, String tag, ToDoubleFunction<ClusterStatus.Node> reading) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (ClusterStatus.Node node : status.nodes()) {
            rows.add(MultiGauge.Row.of(Tags.of(tag, node.id().toString()), reading.applyAsDouble(node)));
        }
        return rows;
    }

    public void countSale(boolean repeat) {
        (repeat ? repeats : acknowledged).increment();
    }

    private Counter registerCounter(String name, String description, String... tags) {
        return Counter.builder(name).description(description).tags(tags).register(registry);
    }

    private Counter registerProblemCounter(String reason) {
        return registerCounter("regente.refusals", "Requests answered with an error", "reason", reason);
    }

    public void countProblem(String reason) {
        registerProblemCounter(reason).increment();
    }

    /**
     * Counts a request that was rejected by a rate limit.
     *
     * @param limit the name of the limit: {@code session}, {@code address} or {@code login}
     */
    public void countRateLimited(String limit) {
        registry.counter(LIMITED, "limit", limit).increment();
    }

    /**
     * Counts a dropped connection. The reason is {@code slow} for a timeout, or {@code memory} if it was closed to free
     * memory.
     */
    public void countDropped(String reason) {
        registry.counter(DROPPED, "why", reason).increment();
    }

    public void registerExpiryGauge(HttpsCertificateReloader certificate) {
        registerGauge(
                "regente.https.certificate.expiry.seconds",
                "When the HTTPS certificate expires, in seconds since 1970",
                () -> certificate.validUntil().getEpochSecond());
    }

    public void recordRequest(String method, String route, int status, long nanos) {
        requests.computeIfAbsent(
                        new RequestLabels(method, route, status),
                        any -> Timer.builder("regente.http.requests")
                                .description("Time from the start of a request to the last byte of its response")
                                .tag("method", method)
                                .tag("route", route)
                                .tag("status", Integer.toString(status))
                                .register(registry))
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Returns the current values of all metrics in the text format of Prometheus. */
    public String scrape() {
        // Register the gauges of each node again, because the cluster's member list may have changed.
        ClusterStatus status = log.status();
        lags.register(createRows(status, "node", node -> computeLag(status, node)), true);
        clocks.register(createRows(status, "clock", node -> findClockOffset(status, node.id())), true);
        return registry.scrape();
    }
}

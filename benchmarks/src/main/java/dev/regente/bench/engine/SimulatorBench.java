package dev.regente.bench.engine;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.sun.management.OperatingSystemMXBean;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.demo.HeartbeatSystem;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code regente sim bench}: measures the events per second and the memory of the simulator. */
@Command(
        name = "bench",
        header = "Measures the speed and memory of the simulator.",
        description =
                "Measures the simulator's events per second on one core, compared with a minimal event loop, and its memory.",
        mixinStandardHelpOptions = true)
public final class SimulatorBench implements Callable<Integer> {
    private static final int CLUSTER_NODES = 100;
    private static final int STAR_NODES = 10_000;
    private static final int RING_NODES = 1_000_000;
    private static final long HEARTBEAT_NANOS = 100_000_000;
    private static final int EVENTS_PER_CHUNK = 50_000;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--seconds",
            defaultValue = "2",
            description = "Duration of each measurement in seconds (default: 2).")
    private double seconds;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results to this JSON file.")
    private Path json;

    @Option(names = "--out", paramLabel = "FILE", description = "Also write the results to this Markdown file.")
    private Path page;

    /**
     * One row of the result table.
     *
     * @param perSecond events per second of elapsed time
     * @param perCpuSecond events per second of processor time of the whole process
     * @param ratio {@code perCpuSecond} relative to a {@link BaselineEventLoop} with the same number of nodes, or 0 if
     *     no such loop was measured
     * @param bytes the bytes of heap in use at the end, after a garbage collection
     */
    private record Row(String name, long events, double perSecond, double perCpuSecond, double ratio, long bytes) {}

    /** A number of events, with the elapsed time and the processor time that they took, in nanoseconds. */
    private record Rate(long events, long nanos, long cpu) {
        double perCpuSecond() {
            return events * 1e9 / cpu;
        }
    }

    private final List<Row> rows = new ArrayList<>();
    private MarkdownReport report;
    private long hash;

    @Override
    public Integer call() throws IOException {
        if (!(seconds > 0 && seconds <= 600)) {
            throw new IllegalArgumentException("--seconds must be more than 0 and at most 600, not " + seconds);
        }
        report = MarkdownReport.of(spec, null);
        report.begin("The simulator: events per second and memory", """
                An event is a timer or a message that a simulated node handled. *By CPU* divides by the processor time of the whole
                process, with the JVM's compiler and garbage collector.

                - **Heartbeats**: every node sends one to the first node every 100 ms.
                - **Baseline**: only a `java.util.PriorityQueue` with records and a rolling hash, measured alternately with the engine.
                - **Faults**: 1 % loss, duplicated, late and reordered messages, drifting clocks; every 100 ms a crash, a pause and
                  a broken link; all random choices are recorded.
                - **One long run**: its speed and heap should stay constant.""");
        report.beginTable("workload | events | million per second | by CPU | relative to the baseline | heap in use");
        measureHeartbeats();
        Rate bare = pickFaster(measureBaselineLoop(STAR_NODES), measureBaselineLoop(STAR_NODES));
        addRow("baseline (priority queue only), 10,000 nodes sending to one", bare, bare);
        Simulation star = createSimulation(STAR_NODES, false);
        addRow("heartbeats, star of 10,000 nodes", pickFaster(measureSimulation(star), measureSimulation(star)), bare);
        measureRing();
        Simulation run = createSimulation(CLUSTER_NODES, false);
        for (int i = 0; i < 5; i++) {
            Rate rate = measureSimulation(run);
            addRow("one long run of 100 nodes, up to event " + run.events(), rate, null);
        }
        if (json != null) {
            ObjectMapper mapper = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
            Files.writeString(json, mapper.writeValueAsString(rows) + "\n");
        }
        report.finish(page);
        // Using the hash keeps the JIT compiler from removing the measured loops.
        return hash == 0 ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    private void addRow(String name, Rate rate, Rate bare) {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        long heap = runtime.totalMemory() - runtime.freeMemory();
        double perSecond = rate.events() * 1e9 / rate.nanos();
        double ratio = bare == null ? 0 : rate.perCpuSecond() / bare.perCpuSecond();
        rows.add(new Row(name, rate.events(), perSecond, rate.perCpuSecond(), ratio, heap));
        report.addRow(
                "%s | %,d | %.2f | %.2f | %s | %d MB",
                name,
                rate.events(),
                perSecond / 1e6,
                rate.perCpuSecond() / 1e6,
                bare == null ? "" : String.format(Locale.ROOT, "%.2f", ratio),
                heap >> 20);
    }

    /**
     * Measures three workloads: the baseline event loop, a simulation without faults, and a simulation with faults.
     * They take turns, so that JVM warm-up and machine load affect all three alike. Reports the fastest result of each.
     */
    private void measureHeartbeats() {
        Rate bare = measureBaselineLoop(CLUSTER_NODES);
        Rate faultFree = measureSimulation(createSimulation(CLUSTER_NODES, false));
        Rate faulty = measureSimulation(createSimulation(CLUSTER_NODES, true));
        for (int i = 0; i < 3; i++) {
            bare = pickFaster(bare, measureBaselineLoop(CLUSTER_NODES));
            faultFree = pickFaster(faultFree, measureSimulation(createSimulation(CLUSTER_NODES, false)));
            faulty = pickFaster(faulty, measureSimulation(createSimulation(CLUSTER_NODES, true)));
        }
        addRow("baseline (priority queue only), 100 nodes", bare, bare);
        addRow("heartbeats, 100 nodes", faultFree, bare);
        addRow("heartbeats, 100 nodes, faults, choices recorded", faulty, bare);
    }

    private void measureRing() {
        Simulation ring = new Simulation(Conditions.calm(RING_NODES), new RingProgram(RING_NODES), Choices.seeded(1));
        addRow(
                "passing the largest id around a ring of 1,000,000 nodes, with random choices recorded",
                measureRate(() -> runChunk(ring), 3600),
                null);
        if (ring.events() != 3L * RING_NODES - 1) {
            throw new IllegalStateException("expected " + (3L * RING_NODES - 1) + " events in a ring of " + RING_NODES
                    + " nodes, but counted " + ring.events());
        }
    }

    private static Rate pickFaster(Rate one, Rate other) {
        return one.perCpuSecond() >= other.perCpuSecond() ? one : other;
    }

    private Rate measureBaselineLoop(int nodes) {
        BaselineEventLoop loop = new BaselineEventLoop(nodes);
        return measureRate(
                () -> {
                    hash += loop.processEvents(EVENTS_PER_CHUNK);
                    return EVENTS_PER_CHUNK;
                },
                seconds);
    }

    private Rate measureSimulation(Simulation simulation) {
        return measureRate(() -> runChunk(simulation), seconds);
    }

    /**
     * Measures the event rate of a workload by calling {@code chunk} repeatedly. Each call handles a batch of events
     * and returns their number. The measurement ends after the given number of seconds, or when a call returns 0.
     */
    private static Rate measureRate(LongSupplier chunk, double seconds) {
        long events = 0;
        long cpu = readProcessCpuNanos();
        long start = System.nanoTime();
        long more = 1;
        while (more > 0 && System.nanoTime() - start < seconds * 1e9) {
            more = chunk.getAsLong();
            events += more;
        }
        return new Rate(events, System.nanoTime() - start, Math.max(1, readProcessCpuNanos() - cpu));
    }

    private static long readProcessCpuNanos() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    private static long runChunk(Simulation simulation) {
        long before = simulation.events();
        while (simulation.events() - before < EVENTS_PER_CHUNK && simulation.step(Long.MAX_VALUE)) {
            // The loop condition does the work: each step handles one event.
        }
        return simulation.events() - before;
    }

    /**
     * Creates a simulation in which the nodes send heartbeats to the first node. If {@code faulty} is true, the
     * simulation also has an unreliable network, drifting clocks, crashes, pauses and cut links.
     */
    private static Simulation createSimulation(int nodes, boolean faulty) {
        Conditions world = Conditions.calm(nodes);
        Program program = HeartbeatSystem.createProgram(world.nodes().get(0), HEARTBEAT_NANOS);
        if (!faulty) {
            return new Simulation(world, program, Choices.unrecorded(1)).eventLimit(Long.MAX_VALUE);
        }
        world = world.with(new Conditions.Network(
                        new Latency.Uniform(500_000, 5_000_000), 10_000, 1_000, 100, 1_000_000_000L, true))
                .with(new Conditions.Clocks(200_000, 1_000_000_000L));
        Simulation simulation = new Simulation(world, program, Choices.seeded(1)).eventLimit(Long.MAX_VALUE);
        simulation.at(HEARTBEAT_NANOS, SimulatorBench::injectFaults);
        return simulation;
    }

    /** Crashes one node for a while, pauses another and cuts a link, and schedules itself to run again in 100 ms. */
    private static void injectFaults(Simulation simulation) {
        Choices.Stream draw = simulation.choices().stream("fault/bench");
        int others = simulation.nodes().size() - 1;
        NodeId crashed = NodeId.of(2 + draw.choose(others));
        NodeId cut = NodeId.of(2 + draw.choose(others));
        simulation.crash(crashed, draw.choose(2) == 1);
        simulation.pause(NodeId.of(2 + draw.choose(others)), 50_000_000);
        simulation.cut(cut, NodeId.of(1));
        simulation.at(simulation.now() + 70_000_000, s -> {
            s.restart(crashed);
            s.heal(cut, NodeId.of(1));
        });
        simulation.at(simulation.now() + HEARTBEAT_NANOS, SimulatorBench::injectFaults);
    }
}

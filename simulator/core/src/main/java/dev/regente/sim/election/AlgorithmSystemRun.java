package dev.regente.sim.election;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Notice;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.algorithm.SimulatedAlgorithm;
import dev.regente.sim.algorithm.paper.Measured;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.Evidence;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Sets up and measures one simulated run of an election algorithm from the literature, or of an algorithm that a user
 * has written as a {@linkplain Kernel kernel}. The election library's own protocol is run by
 * {@link ElectionLibrarySystemRun} instead.
 *
 * <p>During the run, this class records the purpose of each message type, and the measurements that the kernels
 * publish.
 */
public final class AlgorithmSystemRun implements SystemRun, Checker {
    private static final String PHASES = "phases";

    private final SimulatedAlgorithm algorithm;
    private final Scenario scenario;
    private final Program program;
    private final Map<String, Set<Assumption>> claims;
    private final LeaderView view;
    private final Map<String, Purpose> purposes = new TreeMap<>();
    private final Map<String, Mean> measured = new TreeMap<>();
    private final long warmUpNanos;
    private final boolean ofUserKernel;
    private final BiConsumer<Simulation, LeaderView> clients;
    private long idsSent;
    private long phasesOfWarmUp;

    /** The mean of the values that kernels published under one name. */
    private static final class Mean {
        double sum;
        long count;
    }

    /** Creates a run of {@code algorithm} in the scenario. The algorithm that the scenario names is ignored. */
    public AlgorithmSystemRun(SimulatedAlgorithm algorithm, Scenario scenario) {
        this(algorithm, scenario, (simulation, leaders) -> {});
    }

    /**
     * Creates a run that also has simulated clients.
     *
     * @param clients called before the first event, to schedule the actions of the clients
     */
    public AlgorithmSystemRun(
            SimulatedAlgorithm algorithm, Scenario scenario, BiConsumer<Simulation, LeaderView> clients) {
        this.scenario = scenario;
        this.clients = clients;
        this.ofUserKernel = AlgorithmCatalog.usesUserKernel(scenario.cluster());
        this.algorithm = algorithm;
        this.program = algorithm.createProgram(scenario);
        this.claims = algorithm.claims(scenario);
        this.view = new LeaderView(scenario.cluster().initialLeader());
        this.warmUpNanos = scenario.warmUpNanos();
    }

    @Override
    public Program program() {
        return program;
    }

    @Override
    public void workload(Simulation simulation) {
        clients.accept(simulation, view);
        if (warmUpNanos > 0) {
            simulation.at(
                    warmUpNanos,
                    world -> phasesOfWarmUp =
                            algorithm.reportMetrics(world).get(PHASES) instanceof Long phases ? phases : 0);
        }
    }

    @Override
    public List<Checker> checkers() {
        return claims.containsKey(PropertyType.ONE_LEADER_PER_TERM.key())
                ? List.of(this, new ElectionChecks(false, ElectionChecks.OF_NOTICES))
                : List.of(this);
    }

    @Override
    public Optional<Checker> createChecker(String property) {
        return RequestedNoticeCheck.create(property, !AlgorithmCatalog.isBuiltIn(algorithm));
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        List<Occurrence.Sent> sent = occurrence.sent();
        for (int i = 0; i < sent.size(); i++) {
            Occurrence.Sent each = sent.get(i);
            Purpose purpose = purposes.get(each.type());
            if (purpose == null) {
                purpose = algorithm.classifyMessage(each.message());
                purposes.put(each.type(), purpose);
            }
            idsSent += purpose == Purpose.ELECTION && world.now() >= warmUpNanos
                    ? algorithm.countCarriedIds(each.message())
                    : 0;
        }
        List<Notice> notices = occurrence.notices();
        for (int i = 0; i < notices.size(); i++) {
            if (notices.get(i) instanceof Measured value && world.now() >= warmUpNanos) {
                Mean mean = measured.computeIfAbsent(value.name(), name -> new Mean());
                mean.sum += value.value();
                mean.count++;
            }
        }
    }

    @Override
    public Optional<Map<String, Set<Assumption>>> claims() {
        return Optional.of(claims);
    }

    @Override
    public boolean beginsAgreed() {
        return true;
    }

    @Override
    public boolean namesSuspects() {
        return false;
    }

    @Override
    public boolean takesDetector() {
        return algorithm.supportsOracleDetector();
    }

    @Override
    public boolean electsOnRequest() {
        return algorithm.supportsTextbookExercises() || ofUserKernel;
    }

    @Override
    public boolean electsOnLinkDown() {
        return ofUserKernel;
    }

    @Override
    public void addKnownEvents(Evidence evidence) {
        if (ofUserKernel || AlgorithmCatalog.isBuiltIn(algorithm)) {
            AlgorithmCatalog.addKnownEvents(scenario.cluster(), evidence);
        }
    }

    @Override
    public boolean ignoresWorkload() {
        return scenario.system().equals("election")
                && !List.of("none", "register").contains(scenario.workload().app());
    }

    @Override
    public LeaderView leaderView() {
        return view;
    }

    @Override
    public Purpose purpose(String messageType) {
        return purposes.getOrDefault(messageType, Purpose.ELECTION);
    }

    @Override
    public Map<String, Object> report(World world) {
        Map<String, Object> report = new TreeMap<>(view.report(world));
        report.put("idsCarried", idsSent == 0 ? null : idsSent); // null if the election messages contained no node ids
        report.putAll(algorithm.reportMetrics(world));
        report.computeIfPresent(PHASES, (key, phases) -> Math.max(0, (long) phases - phasesOfWarmUp));
        if (!measured.isEmpty()) {
            Map<String, Object> means = new TreeMap<>();
            measured.forEach((name, mean) -> means.put(name, mean.sum / mean.count));
            report.put("measured", means);
        }
        return report;
    }
}

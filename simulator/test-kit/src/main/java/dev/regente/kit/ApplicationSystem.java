package dev.regente.kit;

import dev.regente.election.fencing.MemoryGuard;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The system that the simulator runs for a {@link SimulatedApplication}. Each run gets a new shared resource. */
record ApplicationSystem<R>(
        Supplier<? extends R> resource,
        Consumer<SimulatedNode<R>> start,
        ApplicationChecks.Goals<R> goals,
        boolean failsCalls,
        ClientOperations calls,
        SimulationThread thread,
        AtomicReference<ApplicationReport> lastReport)
        implements SystemUnderTest {

    @Override
    public String name() {
        return "simulated-application";
    }

    @Override
    public String description() {
        return "the election library together with your own code";
    }

    @Override
    public SystemRun open(Scenario scenario) {
        thread.tasks().unwind(ofEarlierRun -> true);
        Scenario.Cluster cluster = scenario.cluster();
        R created = resource.get();
        Map<NodeId, ApplicationKernel<R>> processes = new TreeMap<>();
        ApplicationChecks<R> checks = new ApplicationChecks<>(created, goals, processes, thread.usage());
        lastReport.set(checks.report);
        ApplicationKernel.Shared<R> shared = new ApplicationKernel.Shared<>(
                created,
                new MemoryGuard("the shared resource"),
                2 * (cluster.timeoutNanos() + cluster.leaseNanos()),
                failsCalls,
                checks::haveFaultsEnded,
                !goals.progress().isEmpty(),
                new AtomicReference<>(),
                thread);
        Checker crashes = (occurrence, world) -> {
            if (occurrence.kind() == Occurrence.Kind.CRASHED && processes.containsKey(occurrence.node())) {
                processes.remove(occurrence.node()).crash();
            }
        };
        boolean hasVoters = AlgorithmCatalog.find(cluster).isEmpty()
                && !cluster.safety().equals("classic")
                && !cluster.algorithm().equals("database");
        return new ElectionWithServerSystem(
                        (node, peers) -> {
                            processes.put(node, new ApplicationKernel<>(node, shared, start));
                            return processes.get(node);
                        },
                        (node, notice, nanos) ->
                                processes.get(node).simulatedElection().onNotice(notice, nanos),
                        notice -> List.of(),
                        hasVoters && thread.hasConsent(),
                        Set.of(),
                        Optional.empty(),
                        List.of(() -> checks, () -> crashes),
                        simulation -> simulation.redirectRequests((node, request) -> processes.containsKey(node)
                                ? processes.get(node).simulatedElection().routeThroughTask(request)
                                : request),
                        calls)
                .open(scenario);
    }
}

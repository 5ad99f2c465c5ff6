package dev.regente.kit;

import dev.regente.election.fencing.MemoryGuard;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The system that the simulator runs for a {@link SimulatedApplication}. Each run gets a new shared resource. */
record ApplicationSystem<R>(
        Supplier<? extends R> resource,
        Consumer<SimulatedNode<R>> start,
        Map<String, Predicate<? super R>> invariants,
        ClientOperations calls,
        SimulationThread thread)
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
        long failoverNanos =
                scenario.cluster().timeoutNanos() + scenario.cluster().leaseNanos();
        ApplicationKernel.Shared<R> shared = new ApplicationKernel.Shared<>(
                resource.get(), new MemoryGuard("the shared resource"), 2 * failoverNanos, thread);
        Map<NodeId, SimulatedElection> elections = new HashMap<>();
        return new ElectionWithServerSystem(
                        (node, peers) -> {
                            ApplicationKernel<R> process = new ApplicationKernel<>(node, shared, start);
                            elections.put(node, process.simulatedElection());
                            return process;
                        },
                        (node, notice, nanos) -> elections.get(node).onNotice(notice, nanos),
                        notice -> List.of(),
                        false,
                        Set.of(),
                        Optional.empty(),
                        List.of(() -> createChecker(shared.resource())),
                        simulation -> {},
                        calls)
                .open(scenario);
    }

    private Checker createChecker(R shared) {
        return (occurrence, world) -> {
            if (SimulatedCluster.SERVER.equals(occurrence.part())) {
                invariants.forEach((name, holds) -> {
                    if (!holds.test(shared)) {
                        world.violation(
                                name,
                                occurrence.node(),
                                occurrence.notices().isEmpty()
                                        ? "after a call of your code"
                                        : "after " + occurrence.notices().get(0));
                    }
                });
            }
        };
    }
}

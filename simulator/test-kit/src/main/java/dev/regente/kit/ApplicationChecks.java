package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Checks one run of a {@link SimulatedApplication}: its invariants, its progress, and that its tasks stop. */
final class ApplicationChecks<R> implements Checker {
    private static final String MORE_TIME = ". If it only needs more time, use FaultScenarios.set(\"until=2m\")";

    /** What must hold. The measures of {@code progress} must grow after {@code faultsEndNanos}. */
    record Goals<R>(
            Map<String, Predicate<? super R>> invariants,
            Map<String, ToLongFunction<? super R>> progress,
            long faultsEndNanos) {}

    final ApplicationReport report;

    private final R resource;
    private final Goals<R> goals;
    private final Map<NodeId, ApplicationKernel<R>> processes;
    private final Map<String, Long> measuresAfterFaults = new HashMap<>();
    private final Map<NodeId, Object> stoppingAfterFaults = new HashMap<>();
    private final Usage usage;
    private boolean haveFaultsEnded;
    private boolean wasDiskLost;
    private boolean wasElectedAfterFaults;

    ApplicationChecks(R resource, Goals<R> goals, Map<NodeId, ApplicationKernel<R>> processes, Usage usage) {
        this.usage = usage;
        this.resource = resource;
        this.goals = goals;
        this.processes = processes;
        this.report = new ApplicationReport(resource);
    }

    boolean haveFaultsEnded() {
        return haveFaultsEnded;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        report.record(occurrence);
        if (!haveFaultsEnded && world.now() >= goals.faultsEndNanos()) {
            haveFaultsEnded = true;
            goals.progress().forEach((name, measure) -> measuresAfterFaults.put(name, measure.applyAsLong(resource)));
            processes.forEach((node, process) -> stoppingAfterFaults.put(node, process.findStoppingRun()));
        }
        wasDiskLost |= occurrence.kind() == Occurrence.Kind.DISK && !world.isUp(occurrence.node());
        wasElectedAfterFaults |=
                haveFaultsEnded && occurrence.notices().stream().anyMatch(ElectionNotice.Elected.class::isInstance);
        if (SimulatedCluster.SERVER.equals(occurrence.part())) {
            goals.invariants()
                    .forEach((name, holds) -> Invariants.findFailure(holds, resource)
                            .ifPresent(thrown -> {
                                report.takeSnapshot();
                                Object cause = occurrence.notices().isEmpty()
                                        ? "a call of your code"
                                        : occurrence.notices().get(0);
                                world.violation(name, occurrence.node(), "after " + cause + thrown);
                            }));
        }
    }

    @Override
    public void atEnd(World world) {
        // The shrinker may remove a repair, after which even correct code makes no progress.
        boolean isRepaired = world.nodes().stream()
                .allMatch(node -> world.isUp(node)
                        && !world.isPaused(node)
                        && world.nodes().stream().allMatch(other -> other.equals(node) || world.passes(node, other)));
        if (!haveFaultsEnded || !isRepaired) {
            return;
        }
        processes.forEach((node, process) -> {
            Object run = process.findStoppingRun();
            if (run != null && run.equals(stoppingAfterFaults.get(node))) {
                world.violation(
                        "task-stops",
                        node,
                        "the whileLeader task was asked to stop before the faults ended, and still runs. Let it end on Lead.isStopRequested()"
                                + MORE_TIME);
            }
        });
        if (wasDiskLost
                && !wasElectedAfterFaults
                && processes.values().stream()
                        .noneMatch(process -> process.simulatedElection().isElected())) {
            usage.needsOperator = true;
            return;
        }
        String advice = processes.values().stream().anyMatch(ApplicationKernel::hasTaskReturned)
                ? ". The leader's whileLeader task has returned, and starts again only with a new leadership"
                : MORE_TIME;
        goals.progress().forEach((name, measure) -> {
            long now = measure.applyAsLong(resource);
            if (now <= measuresAfterFaults.get(name)) {
                world.violation(
                        name,
                        null,
                        "the work has not gone on: the measure was " + measuresAfterFaults.get(name)
                                + " when the faults ended, and is " + now + advice);
            }
        });
    }
}

package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Fault;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A handle for adding faults to a run in progress, so that they can react to what happens in the run.
 *
 * @param leader returns the current leader, as the system sees it
 * @param schedule schedules a fault; its time must be in the future, and its target a list of ids or all nodes
 */
public record LiveFaults(Simulation simulation, Supplier<Optional<NodeId>> leader, Consumer<Fault> schedule) {}

package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Fault;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A handle for injecting faults into a simulated run that is in progress, so that the caller can choose faults based on
 * what has happened so far.
 *
 * @param leader supplies the current leader according to the simulated system
 * @param schedule schedules a fault. The fault's time must be in the future, and its target must be a list of ids or
 *     all nodes
 */
public record LiveFaultInjector(Simulation simulation, Supplier<Optional<NodeId>> leader, Consumer<Fault> schedule) {}

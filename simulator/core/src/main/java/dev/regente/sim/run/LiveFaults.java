package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Fault;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A run that takes more faults while it goes on, so that they can be aimed at what happens in it.
 *
 * @param leader returns the present leader, as the system sees it
 * @param schedule takes a fault with a moment in the future, whose target is a list of ids or all nodes
 */
public record LiveFaults(Simulation simulation, Supplier<Optional<NodeId>> leader, Consumer<Fault> schedule) {}

package dev.regente.sim.run;

import dev.regente.sim.scenario.Fault;

/**
 * A fault that a scenario lists, but that never took effect although the run reached its end. An example is a crash of
 * the leader at a time when there was no leader. Such a fault is reported so that nobody assumes that the run tested
 * it.
 *
 * @param why the reason why the fault did not happen
 */
public record MissedFault(Fault fault, String why) {}

package dev.regente.sim.run;

import dev.regente.sim.scenario.Fault;

/**
 * A fault of a scenario that did not happen although the run reached its end. It is reported so that nobody assumes
 * that the run tested this fault.
 *
 * @param why the reason why the fault did not happen
 */
public record MissedFault(Fault fault, String why) {}

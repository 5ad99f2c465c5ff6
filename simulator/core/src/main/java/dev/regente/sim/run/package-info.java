/**
 * Runs scenarios: applies their faults, checks their expectations, and records runs in files. {@code ScenarioRun} is
 * the entry point, also for tests in other modules, and {@code SystemUnderTest} is the interface for a new simulated
 * system.
 */
package dev.regente.sim.run;

/**
 * Evaluates a simulated run: which conditions of the scenario are true, which assumptions of the algorithm were broken,
 * whether the scenario's expectations were met, and whether a violated property fails the run.
 */
package dev.regente.sim.property;

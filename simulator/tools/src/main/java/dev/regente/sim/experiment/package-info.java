/**
 * Experiments that take measurements in the simulator and write a Markdown report. Run one with {@code sim experiment
 * NAME}.
 */
package dev.regente.sim.experiment;

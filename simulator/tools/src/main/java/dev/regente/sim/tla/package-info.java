/**
 * Trace validation: turns simulated runs into a TLA+ module, and lets the model checker TLC check that a TLA+ model
 * allows these runs.
 */
package dev.regente.sim.tla;

/** Trace validation: turns simulated runs into a TLA+ module, and has TLC check that they are behaviours of a model. */
package dev.regente.sim.tla;

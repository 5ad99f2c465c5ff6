/**
 * Sweeps, which run a scenario once for each combination of parameter values and each seed in a range. A sweep can be
 * split into parts (shards) that are run, interrupted and resumed independently, and then merged.
 */
package dev.regente.sim.sweep;

/**
 * Published election algorithms and failure detectors, implemented so that their message counts match the papers; see
 * {@code docs/simulator/algorithms.md}. Each is a kernel: a deterministic state machine that uses no clock, randomness
 * or I/O of its own.
 */
package dev.regente.sim.algorithm.paper;

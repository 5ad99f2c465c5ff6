/**
 * Published election algorithms and failure detectors, implemented so that their message counts match the papers; see
 * {@code docs/simulator/algorithms.md}. Each is a {@linkplain dev.regente.election.kernel.Kernel kernel}.
 */
package dev.regente.sim.algorithm.paper;

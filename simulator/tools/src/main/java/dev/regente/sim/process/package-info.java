/**
 * Runs {@linkplain dev.regente.election.kernel.Kernel kernels} written in any language as child processes, which
 * exchange lines of JSON with the simulator. The protocol is defined in {@code docs/simulator/kernel-protocol.md}.
 */
package dev.regente.sim.process;

/**
 * Kernels in any language: a child process that speaks JSON lines, as {@code docs/simulator/kernel-protocol.md}
 * defines.
 */
package dev.regente.sim.process;

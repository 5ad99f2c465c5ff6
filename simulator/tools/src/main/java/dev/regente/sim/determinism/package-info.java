/**
 * Checks that runs are deterministic: by comparing with a differently configured JVM, by handling events twice, and by
 * scanning the byte code of {@linkplain dev.regente.election.kernel.Kernel kernels}.
 */
package dev.regente.sim.determinism;

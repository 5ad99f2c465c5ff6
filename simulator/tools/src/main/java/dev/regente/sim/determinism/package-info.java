/**
 * Checks that runs are deterministic: by comparing with a differently configured JVM, by handling events twice, and by
 * scanning the byte code of kernels (the nodes' state machines).
 */
package dev.regente.sim.determinism;

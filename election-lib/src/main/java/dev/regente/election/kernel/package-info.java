/**
 * The interface between a protocol and its environment. Neither this package nor a protocol that is built on it reads a
 * clock, draws a random number, starts a thread, does I/O or logs.
 *
 * <p>The only inputs of a {@link dev.regente.election.kernel.Kernel} are
 * {@linkplain dev.regente.election.kernel.Event events}; its only outputs are calls of its
 * {@link dev.regente.election.kernel.Host}. So the same class runs on a server with real TCP and disks, in a simulation
 * with virtual time and injected faults, and in an exhaustive search of its states.
 */
@NullMarked
package dev.regente.election.kernel;

import org.jspecify.annotations.NullMarked;

/**
 * The interface between a protocol and its environment. Nothing here, and nothing that is written against it, reads a
 * clock, draws a random number, starts a thread, does I/O or logs.
 *
 * <p>A {@link dev.regente.election.kernel.Kernel} is a deterministic state machine. Its only inputs are {@linkplain
 * dev.regente.election.kernel.Event events}; its only outputs are calls of its {@link
 * dev.regente.election.kernel.Host}. So the same class runs over TCP and disk, in virtual time under faults, and in
 * exhaustive search.
 */
@NullMarked
package dev.regente.election.kernel;

import org.jspecify.annotations.NullMarked;

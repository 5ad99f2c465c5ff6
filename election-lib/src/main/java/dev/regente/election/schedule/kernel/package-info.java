/**
 * The protocol of scheduled jobs as deterministic state machines: {@link SlotKernel} chooses which scheduled runs to
 * execute, and {@link RunLock} keeps runs from overlapping. Each returns one {@link Step} at a time, such as a read of
 * the store, which the caller carries out. {@code docs/internals/protocol/jobs.md} describes the rules of the protocol.
 */
@NullMarked
package dev.regente.election.schedule.kernel;

import org.jspecify.annotations.NullMarked;

/**
 * The protocol of scheduled jobs as deterministic state machines: {@link SlotKernel} chooses which scheduled runs to
 * execute, and {@link RunLock} keeps runs from overlapping. Each returns one {@link Step} at a time, which the host
 * carries out. docs/internals/protocol/jobs.md has the rules.
 */
@NullMarked
package dev.regente.election.schedule.kernel;

import org.jspecify.annotations.NullMarked;

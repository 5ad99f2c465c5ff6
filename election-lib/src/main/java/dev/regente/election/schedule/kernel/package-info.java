/**
 * The protocol of scheduled jobs as deterministic state machines: {@link SlotKernel} chooses slots, and {@link RunLock}
 * keeps runs apart. Each returns one {@link Step} at a time, which the host carries out.
 * docs/internals/protocol/jobs.md has the rules.
 */
@NullMarked
package dev.regente.election.schedule.kernel;

import org.jspecify.annotations.NullMarked;

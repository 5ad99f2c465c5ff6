/**
 * The protocol of scheduled jobs as deterministic state machines: {@link SlotKernel} chooses which scheduled runs to
 * execute, and {@link RunLock} keeps runs from overlapping. Each returns one {@link Step} at a time, such as a read of
 * the store, which the caller carries out. {@code docs/internals/protocol/jobs.md} describes the rules of the protocol.
 *
 * <p>A leader <em>claims</em> a {@linkplain dev.regente.election.schedule.Schedule slot} by writing it into the store
 * before the run. The slot is then <em>open</em> until it is marked as done. A claim is <em>unconfirmed</em> if the
 * store did not reply to its write. {@link SlotGaps} explains <em>gaps</em>.
 */
@NullMarked
package dev.regente.election.schedule.kernel;

import org.jspecify.annotations.NullMarked;

/**
 * Jobs that run on the current leader, once for each scheduled run, or {@linkplain Schedule slot}.
 *
 * <p>Checking {@code isLeader()} when the job is due is not enough. If the leader fails at that moment, no node runs
 * the job. If leadership moves between nodes whose clocks differ, two nodes run it. With {@link
 * dev.regente.election.schedule.ScheduledJob}, a leader therefore records each slot and its own fencing token in a
 * shared store before it runs the slot.
 */
@NullMarked
package dev.regente.election.schedule;

import org.jspecify.annotations.NullMarked;

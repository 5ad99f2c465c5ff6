/**
 * Jobs that run on the current leader, once for each time at which they are due. Such a scheduled run is called a
 * <em>slot</em>.
 *
 * <p>Checking {@code isLeader()} when the job is due is not enough. No node runs the job if the leader fails at that
 * moment, and two nodes do if leadership moves between nodes whose clocks differ.
 * {@link dev.regente.election.schedule.ScheduledJob} therefore stores the last slot that was claimed, with the fencing
 * token of the leader that claimed it.
 */
@NullMarked
package dev.regente.election.schedule;

import org.jspecify.annotations.NullMarked;

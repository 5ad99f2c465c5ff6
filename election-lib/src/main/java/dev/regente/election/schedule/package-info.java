/**
 * Jobs that run once for each slot of a schedule, on the node that leads then.
 *
 * <p>To ask {@code isLeader()} when the job is due is not enough: no node runs it if the leader fails at that moment, and two
 * do if the leadership moves between nodes whose clocks differ. {@link dev.regente.election.schedule.ScheduledJob} stores the last
 * slot that was taken, with the fencing token of the leader that took it.
 */
@NullMarked
package dev.regente.election.schedule;

import org.jspecify.annotations.NullMarked;

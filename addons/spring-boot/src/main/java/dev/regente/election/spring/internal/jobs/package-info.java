/**
 * Runs {@code @LeaderOnly} methods. {@code LeaderOnlyPostProcessor} intercepts their calls and passes them to
 * {@code LeaderOnlyJobs}. A method that is scheduled at fixed times becomes a {@code ScheduledJob}, whose runs are
 * reported to Spring like those of any scheduled method.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package dev.regente.election.spring.internal.jobs;

import org.jspecify.annotations.NullMarked;

/**
 * Monitoring of a running election: an event log, counters in the Prometheus text format, the flight recorder, JMX and
 * an HTTP endpoint. All of it is optional and uses only the public API.
 */
@NullMarked
package dev.regente.election.observe;

import org.jspecify.annotations.NullMarked;

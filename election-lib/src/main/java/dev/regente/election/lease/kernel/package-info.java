/** The election that a lease store confirms, as a deterministic state machine. No clocks, threads or I/O. */
package dev.regente.election.lease.kernel;

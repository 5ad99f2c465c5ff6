/**
 * The election protocol in which a lease store (a database or Kubernetes) confirms the leader. It is a deterministic
 * state machine, and uses no clocks, threads or I/O.
 */
package dev.regente.election.lease.kernel;

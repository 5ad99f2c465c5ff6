/**
 * Executes the requests that the election protocol sends to a lease store, and keeps this process registered there as a
 * candidate.
 */
@org.jspecify.annotations.NullMarked
package dev.regente.election.lease.runtime;

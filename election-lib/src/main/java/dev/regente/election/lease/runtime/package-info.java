/** Executes the kernels' requests on a lease store, and keeps this process registered there as a candidate. */
@org.jspecify.annotations.NullMarked
package dev.regente.election.lease.runtime;

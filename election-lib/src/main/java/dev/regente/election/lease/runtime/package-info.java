/** Connects kernels to any lease store, and keeps this process among its candidates. */
@org.jspecify.annotations.NullMarked
package dev.regente.election.lease.runtime;

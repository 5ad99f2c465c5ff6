/**
 * The election protocol in which a {@linkplain dev.regente.election.lease.LeaseStore lease store} confirms the leader.
 * It is written as a {@linkplain dev.regente.election.kernel.Kernel kernel}.
 */
package dev.regente.election.lease.kernel;

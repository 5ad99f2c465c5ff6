/**
 * The interface of a lease store: a database or Kubernetes that decides which node is the leader, so that no majority
 * of voters is needed.
 */
@org.jspecify.annotations.NullMarked
package dev.regente.election.lease;

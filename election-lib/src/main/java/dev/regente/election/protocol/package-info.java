/**
 * The types that the election's state machines (kernels) share: messages, settings, requests, notices and the local
 * node. Also the interface between the algorithm that chooses a candidate (the nominator) and the protocol that
 * confirms that candidate as the leader. Nothing here reads a clock, starts a thread or does I/O.
 */
package dev.regente.election.protocol;

/**
 * The event loop of a node: one thread for network, timers and protocol state machines, and the only code that reads
 * the clock.
 */
package dev.regente.election.loop;

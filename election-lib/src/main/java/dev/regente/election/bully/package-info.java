/**
 * Implements the Bully algorithm, in which the node with the highest rank that can win becomes the candidate. Nodes are
 * ranked by priority, then by id. The classes here are deterministic state machines, which use no clocks, threads or
 * I/O.
 */
package dev.regente.election.bully;

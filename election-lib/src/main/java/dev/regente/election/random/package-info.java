/**
 * Elections in which a random timeout picks the candidate, for comparison with Bully and Ring. No clocks, threads or
 * I/O.
 */
package dev.regente.election.random;

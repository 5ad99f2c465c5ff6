/**
 * Bully: the highest node that can win becomes the candidate; nodes are ordered by priority, then by id. No clocks,
 * threads or I/O.
 */
package dev.regente.election.bully;

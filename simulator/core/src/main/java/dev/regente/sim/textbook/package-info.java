/**
 * Describes and draws an election round by round, as textbooks do, and computes the results that exercises ask for: the
 * leader, the message count and the duration.
 */
package dev.regente.sim.textbook;

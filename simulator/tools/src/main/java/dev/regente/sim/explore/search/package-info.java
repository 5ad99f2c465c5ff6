/**
 * Algorithms that search a state space, breadth first or by random walks. They work on any {@code Model} and know
 * nothing about elections.
 */
package dev.regente.sim.explore.search;

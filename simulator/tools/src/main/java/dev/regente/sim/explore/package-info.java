/**
 * The systems that the model checker can explore, the bounds of their state spaces, and the files of counterexamples.
 */
package dev.regente.sim.explore;

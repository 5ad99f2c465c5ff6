/**
 * Common types of the model checker, which explores the possible orders of events in a small cluster. This package
 * defines the systems that can be explored, the bounds that keep their state spaces finite, and the file format in
 * which counterexamples are saved.
 */
package dev.regente.sim.explore;

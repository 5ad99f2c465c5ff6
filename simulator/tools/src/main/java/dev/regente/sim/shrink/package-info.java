/**
 * The building blocks for shrinking a failing run: delta debugging, simplifications of scenarios, and a measure of a
 * run's size.
 */
package dev.regente.sim.shrink;

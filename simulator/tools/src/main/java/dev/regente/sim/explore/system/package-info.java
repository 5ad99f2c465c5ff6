/**
 * Builds the models that the model checker explores. A model is either derived from a scenario, or written by hand with
 * its whole state packed into the bits of a number.
 */
package dev.regente.sim.explore.system;

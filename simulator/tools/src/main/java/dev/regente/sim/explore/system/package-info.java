/**
 * The systems that the model checker can search: scenarios, and hand-written models whose state is packed into bits.
 */
package dev.regente.sim.explore.system;

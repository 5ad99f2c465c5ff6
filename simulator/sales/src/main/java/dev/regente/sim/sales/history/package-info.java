/**
 * Checks whether the answers that clients of the sales service received are linearizable. Independent of the server:
 * clients of the simulator and of real processes record the same history.
 */
package dev.regente.sim.sales.history;

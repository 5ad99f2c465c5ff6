/**
 * Checks whether the answers that clients of the sales service received are linearizable. The check does not depend on
 * the server, so clients of the simulator and of real processes record the same history.
 */
package dev.regente.sim.sales.history;

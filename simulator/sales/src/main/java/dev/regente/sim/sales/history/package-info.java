/**
 * Checks whether the answers that clients of the sales service received are linearizable, that is, whether one
 * sequential order of the requests explains them. The check uses only what the clients saw, so it works both for
 * simulated nodes and for real server processes.
 */
package dev.regente.sim.sales.history;

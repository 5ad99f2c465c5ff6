/**
 * The state space of a cluster of kernels (deterministic state machines), in which every message delivery, timer
 * expiry, completed write and fault is an action. The kernels are the classes that run in production; this package uses
 * only their public interface.
 *
 * <p>An action changes only one node. Each state of a single node is therefore stored once, together with the outcomes
 * of its actions, and a kernel is executed only for a new combination of state and action.
 */
package dev.regente.sim.explore.kernel;

/**
 * Defines the state space that the model checker explores for a cluster of
 * {@linkplain dev.regente.election.kernel.Kernel kernels}. Every message delivery, timer expiry, completed write and
 * fault is an action that leads to another state. The kernels are the classes that run in production; this package uses
 * only their public interface.
 *
 * <p>An action changes only one node, so the same state of a node occurs in many states of the cluster. Each node state
 * is therefore stored once, together with the outcomes of its actions. A kernel is executed only for a combination of
 * node state and action that has not occurred before.
 */
package dev.regente.sim.explore.kernel;

/**
 * Runs kernels (protocols, written as deterministic state machines) on a real node.
 * {@link dev.regente.election.runtime.NodeLoop} starts and stops the node and accepts requests from other threads.
 * {@code KernelEventQueue} delivers events to the kernels one at a time, {@code KernelHost} executes the effects of a
 * kernel, and {@code DiskThread} writes its state to disk.
 */
package dev.regente.election.runtime;

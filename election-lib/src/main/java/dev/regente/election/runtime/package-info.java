/**
 * Runs {@linkplain dev.regente.election.kernel.Kernel kernels} on a real node.
 * {@link dev.regente.election.runtime.NodeLoop} starts and stops the node and accepts requests from other threads.
 * {@code KernelEventQueue} delivers events to the kernels one at a time. {@code KernelHost} sends the messages and
 * starts the timers that a kernel requests, and {@code DiskThread} writes the kernel's state to its <i>stores</i>,
 * which are files.
 */
package dev.regente.election.runtime;

/**
 * Runs a student's {@linkplain dev.regente.election.kernel.Kernel kernel} as a real node over TCP, for the command
 * {@code regente lab node}. {@link dev.regente.labs.node.RealNodeKernelAdapter} delays the kernel's start until the
 * peers have connected, so that the network is up from the start, as in the simulator.
 * {@link dev.regente.labs.node.NodeEventPrinter} shows what the node does.
 */
package dev.regente.labs.node;

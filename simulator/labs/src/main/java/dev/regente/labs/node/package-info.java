/**
 * Runs a student's kernel (the state machine that implements an algorithm) as a real node over TCP, for {@code lab
 * node}. {@link dev.regente.labs.node.RealNodeKernelAdapter} gives the kernel the conditions that it had in the simulator, and
 * {@link dev.regente.labs.node.NodeEventPrinter} shows what the node does.
 */
package dev.regente.labs.node;

/**
 * The replicated log of the sales server is implemented here as a kernel, that is, a deterministic state machine
 * without threads or I/O. It depends only on the kernel interfaces and on value classes of the JDK. Begin with {@link
 * dev.regente.sales.replica.ReplicaKernel}; {@code docs/internals/protocol/replication.md} describes the protocol.
 */
package dev.regente.sales.replica;

/**
 * The replicated log of the sales server is implemented here as a
 * {@linkplain dev.regente.election.kernel.Kernel kernel}. It depends only on the kernel interfaces and on value classes
 * of the JDK. Begin with {@link dev.regente.sales.replica.ReplicaKernel};
 * {@code docs/internals/protocol/replication.md} describes the protocol.
 */
package dev.regente.sales.replica;

/**
 * The types that the election's {@linkplain dev.regente.election.kernel.Kernel kernels} share: messages, settings,
 * requests, notices and the local node. Also the interface between the {@link Nominator} and the protocol that confirms
 * its candidate as the leader, and the {@link RecordingKernel}, which writes a kernel's events and effects as a trace.
 * Nothing here reads a clock, starts a thread or does I/O.
 */
package dev.regente.election.protocol;

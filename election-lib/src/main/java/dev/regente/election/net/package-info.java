/**
 * The network of a node: one TCP connection for each pair of nodes, shared by the election and by the application's
 * channels.
 *
 * <ul>
 * <li>The {@link Mesh} has a {@link Link} for each connection. Both run on the node's event loop. The leader's heartbeats
 * travel through them like any other message of the election; {@code docs/internals/architecture.md} follows one from
 * the leader's timer to the renewed lease.
 * <li>{@link FrameFormat} is the format of frames, and {@link ElectionCodec} the binary form of the election's messages.
 * <li>Nodes authenticate each other with a shared key ({@link KeyHandshake}) or with certificates ({@link TlsIdentity}).
 * {@code docs/library/security.md} explains which attackers this stops and which it does not.
 * </ul>
 *
 * <p>A <i>channel</i> is a named stream of messages within a connection. A <i>probe</i> is a small frame that the peer
 * must answer, to show that the connection works; it is no heartbeat. Each side opens a connection with a
 * {@linkplain Hello greeting}.
 */
package dev.regente.election.net;

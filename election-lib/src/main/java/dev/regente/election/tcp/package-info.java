/**
 * The network of a node: one TCP connection for each pair of nodes, shared by the election and by the application's
 * channels. Everything here runs on the node's event loop.
 *
 * <p>The leader's heartbeats travel through {@code Mesh} and {@code Link} like any other message of the election. "The
 * way of a heartbeat" in {@code docs/internals/architecture.md} follows one from the leader's timer to the renewed
 * lease.
 *
 * <p>A <i>channel</i> is a named stream of messages within a connection. A <i>probe</i> is a small frame that the peer
 * must answer, to show that the connection works; it is no heartbeat. Each side opens a connection with a
 * {@linkplain dev.regente.election.wire.Hello greeting}.
 */
package dev.regente.election.tcp;

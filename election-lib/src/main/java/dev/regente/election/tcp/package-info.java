/**
 * The network of a node: one TCP connection for each pair of nodes, shared by the election and by the application's
 * channels. Everything here runs on the node's event loop.
 *
 * <p>A <i>channel</i> is a named stream of messages within a connection. A <i>probe</i> is a small frame that the peer
 * must answer, to show that it is alive. Each side opens a connection with a
 * {@linkplain dev.regente.election.wire.Hello greeting}.
 */
package dev.regente.election.tcp;

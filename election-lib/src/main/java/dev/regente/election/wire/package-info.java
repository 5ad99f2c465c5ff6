/**
 * The format of messages between nodes: frames, the greeting that opens a connection, and the binary form of the
 * election's messages.
 */
package dev.regente.election.wire;

/**
 * The durable data of a node: one directory with a lock, a random number that identifies it, and files of saved state.
 * Every method blocks until the disk has finished, so all are called on the disk thread or before the node starts.
 */
package dev.regente.election.storage;

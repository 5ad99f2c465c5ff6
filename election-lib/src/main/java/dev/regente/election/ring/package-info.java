/**
 * The ring election algorithms, in which a message passes from node to node to find the next leader. Nothing here reads
 * a clock, starts a thread or does I/O.
 */
package dev.regente.election.ring;

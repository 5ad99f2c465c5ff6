/**
 * The ring election algorithms, in which a message passes from node to node to find the next leader. Nothing here reads
 * a clock, starts a thread or does I/O.
 *
 * <p>Read {@link ChangRoberts} or {@link ListRing} first: they are the algorithms as courses teach them, and leave the
 * forwarding to {@link ClassicRing}. Then read {@link RingNominator}, which the safe levels use to choose the candidate
 * that a majority or a lease store then confirms.
 *
 * <p>A <i>lap</i> is a message that travels round the ring. The node that starts it is its <i>initiator</i>, and each
 * transmission is a numbered <i>hop</i>.
 */
package dev.regente.election.ring;

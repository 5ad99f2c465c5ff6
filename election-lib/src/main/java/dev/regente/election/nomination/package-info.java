/**
 * The algorithms that choose the next leader: Bully, Ring and, for comparison, a random timeout. The classes here are
 * {@linkplain dev.regente.election.kernel.Kernel kernels} or parts of one.
 *
 * <p>Read {@link ClassicBully}, {@link ChangRoberts} or {@link ListRing} first: they are the algorithms as courses teach
 * them. The two rings leave the forwarding to {@link ClassicRing}. Then read {@link BullyNominator} or {@link
 * RingNominator}, which the safe levels use to choose the candidate that a majority or a lease store then confirms. Both
 * prefer the node with the highest rank that can win. Nodes are ranked by priority, then by id.
 *
 * <p>A <i>lap</i> is a message that travels round the ring. The node that starts it is its <i>initiator</i>, and each
 * transmission is a numbered <i>hop</i>.
 */
package dev.regente.election.nomination;

/**
 * Implements the Bully algorithm, in which the node with the highest rank that can win becomes the candidate. Nodes are
 * ranked by priority, then by id. The classes here are {@linkplain dev.regente.election.kernel.Kernel kernels} or parts
 * of one.
 *
 * <p>Read {@link ClassicBully} first: it is the algorithm as courses teach it. Then read {@link BullyNominator}, which
 * the safe levels use to choose the candidate that a majority or a lease store then confirms.
 */
package dev.regente.election.bully;

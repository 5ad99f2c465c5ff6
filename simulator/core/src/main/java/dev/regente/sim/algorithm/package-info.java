/**
 * Maps the algorithm names that scenarios use to the programs that simulated nodes run. The kernels themselves are in
 * the package {@code paper} and in the election library.
 */
package dev.regente.sim.algorithm;

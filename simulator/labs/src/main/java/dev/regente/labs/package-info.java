/**
 * Programming assignments that grade themselves. A student writes a
 * {@linkplain dev.regente.election.kernel.Kernel kernel}, and a lab's tests run it in the simulator and award points.
 * This package has the {@code regente lab} commands and the main class of the Gradescope autograder.
 *
 * <p>Each subpackage uses only those before it in this list: {@code text}, {@code source}, {@code check},
 * {@code definition}, {@code judge}, {@code program}, {@code process}, {@code node}, {@code project},
 * {@code submission}, {@code grading}.
 */
package dev.regente.labs;

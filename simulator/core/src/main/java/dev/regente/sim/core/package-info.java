/**
 * The simulator's engine: virtual time, network, clocks, disks and processes with faults. Every random choice comes
 * from one recorded source. The engine depends only on the kernel contract and plain Java, and knows no algorithm.
 *
 * <p>Terms used in this package:
 *
 * <ul>
 *   <li>{@linkplain dev.regente.election.kernel.Kernel Kernel}, {@linkplain dev.regente.election.kernel.Ask ask} and
 *       {@linkplain dev.regente.election.kernel.Notice notice} mean the same as in the library.
 *   <li>A <i>part</i> is a named kernel on a node; a process may have several.
 *   <li>An <i>incarnation</i> is one process of a node, from its start to its crash.
 * </ul>
 *
 * <p>This module also runs in a browser, compiled by TeaVM; {@code ArchitectureTest} rejects the Java APIs that TeaVM
 * does not support.
 */
package dev.regente.sim.core;

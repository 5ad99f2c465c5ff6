/**
 * The simulator's engine: virtual time, network, clocks, disks and processes with faults. Every random choice comes
 * from one recorded source. The engine depends only on the kernel contract and plain Java, and knows no algorithm.
 *
 * <p>Terms used in this package:
 *
 * <ul>
 *   <li>A <i>kernel</i> is a deterministic state machine that handles events and acts only through its host.
 *   <li>A <i>part</i> is a named kernel on a node; a process may have several.
 *   <li>An <i>ask</i> is a request from the application to a kernel, and a <i>notice</i> is a notification that a
 *       kernel publishes to the application.
 *   <li>An <i>incarnation</i> is one process of a node, from its start to its crash.
 * </ul>
 *
 * <p>This module also runs in a browser, compiled by TeaVM; {@code ArchitectureTest} rejects the Java APIs that TeaVM
 * does not support.
 */
package dev.regente.sim.core;

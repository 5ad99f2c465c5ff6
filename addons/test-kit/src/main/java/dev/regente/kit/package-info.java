/**
 * Tools for testing distributed programs under faults. {@link dev.regente.kit.KernelTest} tests your own algorithm in
 * virtual time, and {@link dev.regente.kit.SimulatedCluster} tests your own server together with the library's
 * election. {@link dev.regente.kit.FaultyNetwork} injects faults into the real connections of any program that
 * communicates over TCP.
 */
@NullMarked
package dev.regente.kit;

import org.jspecify.annotations.NullMarked;

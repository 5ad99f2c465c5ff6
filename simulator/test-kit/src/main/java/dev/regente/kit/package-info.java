/**
 * Tools for testing distributed programs under faults. {@link dev.regente.kit.KernelTest} tests your own algorithm in
 * virtual time. {@link dev.regente.kit.SimulatedApplication} tests ordinary code together with the library's election,
 * and {@link dev.regente.kit.SimulatedCluster} a protocol of your own.
 * {@link dev.regente.kit.FaultyNetwork} injects faults into the real connections of any program that
 * communicates over TCP.
 */
@NullMarked
package dev.regente.kit;

import org.jspecify.annotations.NullMarked;

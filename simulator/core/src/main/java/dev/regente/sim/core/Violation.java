package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;

/**
 * One violation of a checked property in a simulated run.
 *
 * @param property the name of the property, as in the documentation
 * @param atNanos the virtual time of the violation
 * @param node the node on which the violation was found, or null if it concerns no single node
 * @param detail a one-line description of what went wrong
 */
public record Violation(String property, long atNanos, NodeId node, String detail) {
    @Override
    public String toString() {
        return property + " at " + Trace.seconds(atNanos) + " s" + (node == null ? "" : " on " + node) + ": " + detail;
    }
}

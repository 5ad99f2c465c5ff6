package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;

/**
 * One violation of a checked property in a simulated run.
 *
 * @param property the name of the property, as in the documentation
 * @param atNanos virtual time
 * @param node where it was seen; null for no particular node
 * @param detail what was seen, in one line
 */
public record Violation(String property, long atNanos, NodeId node, String detail) {
    @Override
    public String toString() {
        return property + " at " + Trace.seconds(atNanos) + " s" + (node == null ? "" : " on " + node) + ": " + detail;
    }
}

package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;

/**
 * Describes a scheduled event that has not happened yet, so that the user of an interactive run can pick it.
 *
 * @param id the id of the event, which is the same in every repetition of the run
 * @param kind {@code message}, {@code timer}, {@code sync} (an fsync), {@code ask} (a request from the application) and
 *     so on
 * @param node where the event will happen; null for a scheduled fault
 * @param from the sender of a message; null otherwise
 * @param what the type of a message or the name of a timer; empty otherwise
 * @param text the full text of the message or request; empty otherwise
 * @param number the number under which a message was sent; 0 otherwise
 * @param atNanos when the event happens unless the user intervenes
 */
public record Waiting(
        long id, String kind, NodeId node, NodeId from, String what, String text, long number, long atNanos) {}

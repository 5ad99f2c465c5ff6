package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;

/**
 * Describes a scheduled event of a simulation that has not happened yet. In an interactive run, the user picks from
 * these descriptions the event that happens next.
 *
 * @param id the id of the event, which is the same in every repetition of the run
 * @param kind the kind of event, such as {@code message}, {@code timer}, {@code sync} (an fsync) or {@code ask} (a
 *     request from the application)
 * @param node the node on which the event will happen; null for a scheduled fault
 * @param from the sender of a message; null for other events
 * @param what the type of a message, the name of a timer, or the peer whose connection opens or closes; empty for other
 *     events
 * @param text the full text of a message or request; empty for other events
 * @param number the serial number that a message was given when it was sent; 0 for other events
 * @param atNanos the virtual time at which the event happens unless the user intervenes
 */
public record Waiting(
        long id, String kind, NodeId node, NodeId from, String what, String text, long number, long atNanos) {}

package dev.regente.sim.textbook;

import dev.regente.election.recording.MessageLabel;
import java.util.List;
import java.util.Map;

/**
 * What happens in one round of an election, for a textbook figure and its caption. Nodes are identified by the numbers
 * that the user sees, which may start at 0.
 *
 * @param number the number of the round, counted from 1, or 0 for the state before the first round
 * @param atNanos the virtual time at which the round begins
 * @param steps the events that the caption describes
 * @param arrows the messages that are sent in this round
 * @param nodes the state of each node at the end of the round, in the order of the ring
 * @param sides the groups of nodes that can reach each other; a single group unless the network is partitioned
 */
public record Round(
        int number,
        long atNanos,
        List<Step> steps,
        List<Arrow> arrows,
        Map<Integer, Status> nodes,
        List<List<Integer>> sides) {

    /** The state of a node, which determines how the node is drawn. */
    public enum Status {
        DOWN,
        RUNNING,
        FOLLOWING,
        LEADING
    }

    /**
     * What a node does or what happens to it. A caption lists the actions of a round in the order of these constants.
     */
    public enum Action {
        WAS_LEADER,
        IS_DOWN,
        CRASHES,
        PAUSES,
        RESUMES,
        RETURNS,
        SPLITS,
        HEALS,
        SUSPECTS,
        NO_ANSWER,
        TIMER_EXPIRES,
        STARTS_ELECTION,
        MESSAGE_IS_BACK,
        DISCARDS,
        LEADS,
        FOLLOWS,
        SENDS,
        IS_LOST
    }

    /**
     * One event of a round, such as "node 2 sends ELECTION to node 3".
     *
     * @param what the text that the action refers to: a message, the name of a timer, or the groups of a partition;
     *     empty if the action needs no text
     * @param others the other nodes involved. Depending on the action, these are the receivers of a message, the new
     *     leader, or the nodes that are suspected or do not answer
     */
    public record Step(Action action, int node, String what, List<Integer> others) {}

    /**
     * A message, drawn as an arrow between two nodes. {@code lost} is true if the network lost the message; a message
     * sent to a crashed node does not count as lost.
     */
    public record Arrow(int from, int to, MessageLabel label, boolean lost) {}
}

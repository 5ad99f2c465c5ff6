package dev.regente.sim.textbook;

import dev.regente.election.recording.MessageLabel;
import java.util.List;
import java.util.Map;

/**
 * What happens in one round of an election. Nodes are identified by the numbers that the user sees, which may start at
 * 0.
 *
 * @param number the number of the round, counted from 1, or 0 for the state before the first round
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

    /** How a node is drawn. */
    public enum Status {
        DOWN,
        RUNNING,
        FOLLOWING,
        LEADING
    }

    /** What a node does or what happens to it, in the order in which captions list the actions. */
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
     * One thing that happens to a node.
     *
     * @param what the message, timer or groups concerned; empty if there are none
     * @param others the receivers, the leader, or the nodes that do not answer
     */
    public record Step(Action action, int node, String what, List<Integer> others) {}

    /** A message, and whether the network lost it. A message sent to a crashed node does not count as lost. */
    public record Arrow(int from, int to, MessageLabel label, boolean lost) {}
}

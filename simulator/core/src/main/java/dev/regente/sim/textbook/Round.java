package dev.regente.sim.textbook;

import dev.regente.election.recording.MessageLabel;
import java.util.List;
import java.util.Map;

/**
 * What happens in one round of an election. Nodes are given by the labels that the user reads.
 *
 * @param number from 1; 0 for the state before the first round
 * @param arrows the messages that are sent in this round
 * @param nodes the state of each node at the end of the round, in the order of the ring
 * @param sides the groups of nodes that hear each other; only one unless the network is split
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

    /** What a node does or suffers, in the order in which a caption tells it. */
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

    /** A message, and whether the network lost it. One that meets a crashed node is not lost. */
    public record Arrow(int from, int to, MessageLabel label, boolean lost) {}
}

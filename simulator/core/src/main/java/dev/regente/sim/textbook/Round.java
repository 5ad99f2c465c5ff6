package dev.regente.sim.textbook;

import dev.regente.election.protocol.MessageLabel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What happens in one round of an election, or in one lap of a ring, for a textbook figure and its caption. Nodes are identified by the numbers
 * that the user sees, which may start at 0.
 *
 * @param number the number of the round, counted from 1, or 0 for the state before the first round
 * @param atNanos the virtual time at which the round begins
 * @param steps the events that the caption describes
 * @param arrows the messages that are sent in this round
 * @param nodes the state of each node at the end of the round, in the order of the ring
 * @param sides the groups of nodes that can reach each other; a single group unless the network is partitioned
 * @param waits who waits for what at the end of the round
 * @param follows whom each running node follows at the end of the round, as in {@link ExerciseResult#follows}. Also empty during an election, if the run ends in agreement
 */
public record Round(
        int number,
        long atNanos,
        List<Step> steps,
        List<Arrow> arrows,
        Map<Integer, Status> nodes,
        List<List<Integer>> sides,
        List<Step> waits,
        Map<Integer, Integer> follows) {

    /** Creates a round at whose end nobody waits. */
    public Round(
            int number,
            long atNanos,
            List<Step> steps,
            List<Arrow> arrows,
            Map<Integer, Status> nodes,
            List<List<Integer>> sides) {
        this(number, atNanos, steps, arrows, nodes, sides, List.of(), Map.of());
    }

    /** Returns a round without content, whose lists a recorder fills. */
    static Round begin(int number, long atNanos) {
        return new Round(
                number,
                atNanos,
                new ArrayList<>(),
                new ArrayList<>(),
                new LinkedHashMap<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new LinkedHashMap<>());
    }

    /** Replaces the states of the nodes, their leaders, and the sides of the network. */
    void update(Map<Integer, Status> nodesNow, Map<Integer, Integer> followsNow, List<List<Integer>> sidesNow) {
        follows.clear();
        follows.putAll(followsNow);
        nodes.putAll(nodesNow);
        sides.clear();
        sides.addAll(sidesNow);
    }

    /** Returns the leader that the picture names beside a node, or null. */
    Integer findShownLeader(int node) {
        return Integer.valueOf(node).equals(follows.get(node)) ? null : follows.get(node);
    }

    /** The state of a node, which determines how the node is drawn. */
    public enum Status {
        DOWN,
        RUNNING,
        FOLLOWING,
        LEADING,
        /** The node no longer competes, in an algorithm with phases. */
        PASSIVE
    }

    /**
     * What a node does or what happens to it. A caption lists the actions of a round in the order of these constants,
     * as far as each node's steps keep their own order.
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
        LOSES_LINK,
        SUSPECTS,
        NO_ANSWER,
        TIMER_EXPIRES,
        SOME_TIMER_EXPIRES,
        TIMEOUT_EXPIRES,
        WAITED_IN_VAIN,
        STARTS_ELECTION,
        MESSAGE_IS_BACK,
        STOPS,
        DISCARDS,
        BECOMES_PASSIVE,
        STAYS_ACTIVE,
        WAITS_FOR,
        LEADS,
        FOLLOWS,
        ANSWERS,
        SENDS,
        IS_LOST,
        WAITS_FOR_ANSWER,
        WAITS_FOR_RETURN,
        GOES_ON,
        NEVER_ENDS,
        /** A lap overlaps others in time. The step has its milliseconds as text, and the numbers of those laps. */
        OVERLAPS
    }

    /**
     * One event of a round, such as "node 2 sends ELECTION to node 3".
     *
     * @param what the text that the action refers to: a message, the name of a timer, a phase, or the groups of a partition;
     *     empty if the action needs no text
     * @param others the other nodes involved. Depending on the action, these are the receivers of a message, the new
     *     leader, or the nodes that are suspected or do not answer
     * @param reason why the node does this; null if that is not known, or if the step is a fault
     * @param about the node that the reason names, such as the id in a message
     */
    public record Step(Action action, int node, String what, List<Integer> others, Reason reason, int about) {
        /** Creates a step without a reason. */
        public Step(Action action, int node, String what, List<Integer> others) {
            this(action, node, what, others, null, 0);
        }

        Step because(Reason why) {
            return because(why, 0);
        }

        Step because(Reason why, int named) {
            return new Step(action, node, what, others, why, named);
        }

        Step as(Action other) {
            return new Step(other, node, what, others, reason, about);
        }
    }

    /**
     * A message, drawn as an arrow between two nodes. {@code lost} is true if the network lost the message; a message
     * sent to a crashed node does not count as lost.
     */
    public record Arrow(int from, int to, MessageLabel label, boolean lost) {}
}

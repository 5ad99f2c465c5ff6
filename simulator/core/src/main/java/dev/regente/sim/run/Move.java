package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Simulation;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A manual step (a move) that the user takes in an interactive simulation, such as executing an event out of order,
 * dropping a message, crashing a process or cutting a link. Between moves the run continues automatically. The text
 * form {@code 12 happen 345} means: after 12 events, execute the waiting event with the id 345.
 *
 * @param atEvents the number of events after which the move is applied
 * @param what the id of the waiting event, or the number of the node, to which the action applies; for {@link
 *     Action#WAIT}, the virtual time in nanoseconds
 * @param other the node at the other end of the link, or a duration in nanoseconds, or 0 if the action needs neither
 */
public record Move(long atEvents, Action action, long what, long other) {
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,18}) ([a-z]+) (-?[0-9]{1,18})(?: ([0-9]{1,18}))?");

    /** The kinds of moves. */
    public enum Action {
        /** A waiting event happens before all others. */
        HAPPEN,
        /** A message in transit is lost. */
        LOSE,
        /** A message in transit is delayed. */
        DELAY,
        /** A process ends, and its peers are notified. */
        CRASH,
        /** A process is started. */
        RESTART,
        /** A process is paused for a while. */
        PAUSE,
        /** A paused process continues. */
        RESUME,
        /** The link between two nodes is cut in both directions. */
        CUT,
        /** The link between two nodes is healed in both directions. */
        HEAL,
        /** A node becomes a voter. */
        JOIN,
        /** A node stops being a voter. */
        LEAVE,
        /** The clock advances to a moment between two events, so that the next move happens then. */
        WAIT;

        /** Returns whether this action applies to a waiting event, as opposed to a node. */
        public boolean isOfEvent() {
            return compareTo(DELAY) <= 0;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Applies the move to the simulation. A move that is no longer possible, such as the crash of a node that is down,
     * has no effect.
     */
    public void apply(Simulation simulation, SystemRun system) {
        switch (action) {
            case HAPPEN -> simulation.happen(what);
            case LOSE -> simulation.lose(what);
            case DELAY -> simulation.delay(what, other);
            case CRASH -> simulation.crash(toNodeId(what), false);
            case RESTART -> simulation.restart(toNodeId(what));
            case PAUSE -> simulation.pause(toNodeId(what), other);
            case RESUME -> simulation.resume(toNodeId(what));
            case CUT -> {
                simulation.cut(toNodeId(what), toNodeId(other));
                simulation.cut(toNodeId(other), toNodeId(what));
            }
            case HEAL -> {
                removeAllCuts(simulation, toNodeId(what), toNodeId(other));
                removeAllCuts(simulation, toNodeId(other), toNodeId(what));
            }
            case JOIN, LEAVE -> changeVoters(simulation, system);
            case WAIT -> simulation.idleUntil(what);
        }
    }

    private void changeVoters(Simulation simulation, SystemRun system) {
        if (system.changesMembers()) {
            Set<NodeId> voters = new TreeSet<>(system.voters(simulation));
            boolean isNew = action == Action.JOIN ? voters.add(toNodeId(what)) : voters.remove(toNodeId(what));
            if (isNew && !voters.isEmpty()) {
                system.changeMembers(simulation, List.copyOf(voters));
            }
        }
    }

    private static NodeId toNodeId(long number) {
        return NodeId.of(Math.toIntExact(number));
    }

    /** Removes all cuts of one direction of a link, including those made by the scenario's faults. */
    private static void removeAllCuts(Simulation simulation, NodeId from, NodeId to) {
        while (!simulation.passes(from, to)) {
            simulation.heal(from, to);
        }
    }

    /**
     * Runs the simulation until it has handled {@code atEvents} events, but not beyond the time {@code untilNanos}, and
     * then applies this move.
     */
    void runAndApply(Simulation simulation, SystemRun system, long untilNanos) {
        while (simulation.events() < atEvents && simulation.step(untilNanos)) {
            // each step is one event
        }
        apply(simulation, system);
    }

    @Override
    public String toString() {
        return atEvents + " " + action + " " + what + (other > 0 ? " " + other : "");
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not a move
     */
    public static Move parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        for (Action action : Action.values()) {
            if (matcher.matches() && matcher.group(2).equals(action.toString())) {
                String other = matcher.group(4);
                return new Move(
                        Long.parseLong(matcher.group(1)),
                        action,
                        Long.parseLong(matcher.group(3)),
                        other == null ? 0 : Long.parseLong(other));
            }
        }
        throw new IllegalArgumentException(
                "\"" + text + "\" is not a valid manual step; write it like \"12 lose 345\" (after 12 events, lose"
                        + " the pending message with id 345); the actions are "
                        + List.of(Action.values()));
    }
}

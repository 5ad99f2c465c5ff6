package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.search.BrokenProperty;
import java.util.List;

/**
 * The result of one action of the model checker on one node: the node's state before and after, and the effects of its
 * {@linkplain Kernel kernel}.
 *
 * @param event the event that the kernel handled; null if there was none
 * @param sent the messages sent, in order
 * @param written the writes started, in order
 * @param notices the facts that the kernel reported to its application, such as its election, in order
 * @param explanations the reasons that the kernel gave for its decisions, in order
 * @param choice a description of the random choices that the kernel made; empty if it made none
 * @param violation the violation that the kernel itself detected; null if there was none
 */
public record Step(
        Kind kind,
        NodeId node,
        Event<?> event,
        NodeState before,
        NodeState after,
        List<Sent> sent,
        List<NodeState.Write> written,
        List<Notice> notices,
        List<Explanation> explanations,
        String choice,
        BrokenProperty violation) {
    /** Copies the lists. */
    public Step {
        sent = List.copyOf(sent);
        written = List.copyOf(written);
        notices = List.copyOf(notices);
        explanations = List.copyOf(explanations);
    }

    /** A message that was sent. */
    public record Sent(NodeId to, Object message) {}

    /** The kinds of actions. */
    public enum Kind {
        /** A message is received and removed from the network. */
        DELIVER("receives", null),
        /** A timer expires. */
        TIMER("timer", Bound.TIMERS),
        /** The oldest pending write becomes durable. */
        DURABLE("has written", null),
        /** A node crashes. Some of its pending writes may have reached the disk. */
        CRASH("crashes", Bound.CRASHES),
        /** A process starts. */
        RESTART("restarts", Bound.RESTARTS),
        /** A node crashes and loses its disk. */
        WIPE("loses its disk", Bound.WIPES),
        /** A node crashes, and its disk is restored from an older backup. */
        RETURN("returns from a copy", Bound.RETURNS),
        /** A connection opens or closes. */
        LINK("hears of a connection", Bound.LINKS),
        /** The application makes a request to the node, for example to transfer the leadership. */
        ASK("is asked", Bound.ASKS),
        /** A message is received, and a copy of it stays in flight. */
        DUPLICATE("receives, and will again,", Bound.DUPLICATES),
        /** A message is lost. */
        DROP("never receives", Bound.LOSSES),
        /** The clocks of all nodes jump. */
        TICK("the clock jumps", Bound.TICKS);

        private final String words;
        private final Bound bound;

        Kind(String words, Bound bound) {
            this.words = words;
            this.bound = bound;
        }

        /** Returns the phrase that describes this kind of action in a list of steps, such as "receives". */
        String description() {
            return words;
        }

        /** Returns the bound that limits the number of actions of this kind, or null if they are unlimited. */
        Bound bound() {
            return bound;
        }
    }
}

package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import java.util.Locale;
import java.util.function.LongConsumer;

/**
 * A future event in the simulation's event queue: a message delivery, a timer, or another scheduled step. Events are
 * ordered by time, then by sequence number.
 *
 * <p>Most events belong to one process of a node, and become obsolete when that process stops. The process is
 * identified by the node's incarnation number, which counts how often the node has started. In an interactive run, the
 * user picks which event happens next.
 */
abstract class QueuedEvent {
    /**
     * The value of {@code process} for an event that stays valid when the node's process stops. For all other events,
     * that field holds the incarnation number of their process.
     */
    private static final int ANY_PROCESS = -1;

    /** The kinds of events; {@link Waiting#kind} shows their names. */
    enum Kind {
        MESSAGE(true, true, false),
        TIMER(true, true, true),
        ASK(true, true, false),
        DURABLE(true, true, false),
        PERSIST_FAILED(true, true, false),
        /** The start of a node's process. */
        START(true, false, false),
        /** The notification to a node that a connection has opened. */
        HINT_UP(true, false, false),
        /** The notification to a node that a connection has closed. */
        HINT_DOWN(true, false, false),
        SYNC(false, false, false),
        RESUME(false, false, true),
        ACTION(false, false, true);

        final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
        /** Whether the event is postponed while its process is paused. */
        final boolean waitsForProcess;
        /** Whether handling the event takes simulated time on a node that a fault has made slow. */
        final boolean takesTime;
        /** Whether the event cannot happen before its due time, even if the user picks it in an interactive run. */
        final boolean isTimed;

        Kind(boolean waitsForProcess, boolean takesTime, boolean isTimed) {
            this.waitsForProcess = waitsForProcess;
            this.takesTime = takesTime;
            this.isTimed = isTimed;
        }
    }

    final Kind kind;
    /** The node on which the event happens; null for an action of the scenario. */
    final SimNode node;

    private final int process;
    /** The number of the event that caused this one; -1 for none. */
    long cause;

    long time;
    long sequence;
    boolean cancelled;
    /**
     * Whether the processing time for this event has already been accounted for. This matters only on a node that a
     * fault has made slow.
     */
    boolean served;

    private QueuedEvent(Kind kind, SimNode node, int process, long cause) {
        this.kind = kind;
        this.node = node;
        this.process = process;
        this.cause = cause;
    }

    /** Executes the event now. */
    abstract void execute(SimulationEngine engine);

    /** Describes the event for the user who picks the next event of an interactive run. */
    abstract Waiting describe();

    /** Returns the message or request that this event delivers; null for other events. */
    Object content() {
        return null;
    }

    /** Returns whether the event was cancelled or its process has stopped. */
    final boolean isObsolete() {
        return cancelled || (process != ANY_PROCESS && (process != node.incarnation || !node.up));
    }

    /** Returns the time at which the event happens unless the user intervenes. */
    long dueTime() {
        return time;
    }

    final Waiting describe(NodeId from, String what, String text, long number) {
        return new Waiting(sequence, kind.word, node == null ? null : node.id, from, what, text, number, dueTime());
    }

    /** A message in transit. */
    static final class Message extends QueuedEvent {
        final SimLink link;
        final String part;
        final Object content;
        final Traffic.Count count;
        final long hash;
        final long number;
        /** The incarnation of the process that sent the message. */
        final int senderProcess;
        /**
         * The id under which the sending process runs, if a fault started that process with the id of another node.
         * Normally null.
         */
        NodeId sender;
        /**
         * Whether the message has reached the receiver's socket buffer. From then on, cutting the link no longer loses
         * the message.
         */
        boolean arrived;
        /** Whether the user dropped the message in an interactive run. */
        boolean lost;

        boolean corrupt;

        Message(SimLink link, String part, Object content, Traffic.Count count, long hash, long number, long cause) {
            super(Kind.MESSAGE, link.to, ANY_PROCESS, cause);
            this.link = link;
            this.part = part;
            this.content = content;
            this.count = count;
            this.hash = hash;
            this.number = number;
            this.senderProcess = link.from.incarnation;
        }

        @Override
        void execute(SimulationEngine engine) {
            engine.deliverOrDrop(this);
        }

        @Override
        Object content() {
            return content;
        }

        @Override
        Waiting describe() {
            return describe(link.from.id, count.type, Trace.content(count.type, content), number);
        }
    }

    /** The expiry of a timer. */
    static final class Timeout extends QueuedEvent {
        private final SimKernelHost<?> part;
        final SimKernelHost.Timer timer;
        /**
         * The number that the timer was given when it was started and this event was scheduled. Each restart gives the
         * timer a new number, so comparing the two numbers shows whether this event is out of date.
         */
        long order;

        Timeout(SimNode node, SimKernelHost<?> part, SimKernelHost.Timer timer) {
            super(Kind.TIMER, node, node.incarnation, -1);
            this.part = part;
            this.timer = timer;
        }

        /** Returns whether the timer was neither stopped nor restarted since this event was scheduled. */
        boolean isCurrent() {
            return timer.running && timer.order == order;
        }

        /**
         * Returns whether the timer fires now. If the timer was restarted since this event was scheduled, queues the
         * event again for the new due time.
         */
        boolean checkDueOrRequeue(SimulationEngine engine) {
            boolean fires = isCurrent();
            if (timer.queued == this) {
                timer.queued = null;
                if (timer.running && !fires) {
                    timer.enqueue(this, engine);
                }
            }
            return fires;
        }

        @Override
        void execute(SimulationEngine engine) {
            timer.running = false;
            timer.spare = this;
            served = false;
            engine.dispatchToKernel(part, node, Occurrence.Kind.TIMER, timer.fired, timer.hash, timer.cause);
        }

        @Override
        long dueTime() {
            return timer.due;
        }

        @Override
        Waiting describe() {
            return describe(null, timer.name, "", 0);
        }
    }

    /**
     * An event that is neither a message nor a timer, such as a process start, a disk sync, a connection change or an
     * action of the scenario.
     */
    static final class Step extends QueuedEvent {
        private final Object about;
        private final LongConsumer step;

        /**
         * Creates a step.
         *
         * @param about what the step concerns: the request for the kind {@code ASK}, the id of the peer for a
         *     connection change, and null for other kinds
         * @param step the action to execute; its argument is the number of the event that caused the step
         */
        Step(Kind kind, SimNode node, Object about, long cause, LongConsumer step) {
            super(kind, node, node == null || !node.up ? ANY_PROCESS : node.incarnation, cause);
            this.about = about;
            this.step = step;
        }

        @Override
        void execute(SimulationEngine engine) {
            step.accept(cause);
        }

        @Override
        Object content() {
            return kind == Kind.ASK ? about : null;
        }

        @Override
        Waiting describe() {
            String text = about == null ? "" : about.toString();
            return kind == Kind.ASK ? describe(null, "", text, 0) : describe(null, text, "", 0);
        }
    }
}

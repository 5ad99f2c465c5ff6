package dev.regente.sim.core;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The simulated {@link Host} of one {@linkplain Kernel kernel} in one process: it carries out the kernel's sends,
 * timers, writes and random choices. It rejects the same misuse as the production host.
 */
final class SimKernelHost<M> implements Host<M> {
    private static final long MAX_DELAY = Long.MAX_VALUE / 4;
    private static final int MIN_PURGE = 32;

    private final SimulationEngine simulation;
    private final SimNode node;
    final String name;
    final long nameHash;
    final Kernel<M> kernel;
    private Map<String, Timer> timers; // looked up by name; never iterated where order matters
    private Timer recentTimer;
    private int purgeAbove = MIN_PURGE;
    private Map<String, Choices.Stream> choices; // looked up by name, never iterated
    private long tickets;
    private long localNow;
    private boolean handling;
    long lastAskNanos;
    /** The list to which the effects of the current event are added; null if they are not logged. */
    List<HandlerDeterminismCheck.Effect> effectLog;

    /**
     * One named timer of the kernel. The object is created when the timer is first started, and is reused for restarts.
     */
    static final class Timer {
        final String name;
        final long hash;
        final Event.TimerFired<Object> fired;
        /**
         * The timer's entry in the event queue, or null. Restarting the timer for a later time leaves this entry in
         * place; when the entry comes up, it is queued again for the new due time.
         */
        QueuedEvent.Timeout queued;
        /**
         * The queue entry that was used when the timer last fired. It is reused to avoid an allocation, because most
         * timers are restarted many times.
         */
        QueuedEvent.Timeout spare;

        boolean running;
        long localDue;
        long due;
        /**
         * The sequence number that the timer was given when it was last started. Every start gets a new number, so a
         * queue entry from an earlier start can be recognized.
         */
        long order;
        /** The number of the event that started the timer. */
        long cause = -1;

        Timer(String name) {
            this.name = name;
            this.hash = StableHash.ofText(name);
            this.fired = new Event.TimerFired<>(name);
        }

        /** Adds {@code item} to the event queue, at the due time of the timer's most recent start. */
        void enqueue(QueuedEvent.Timeout item, SimulationEngine simulation) {
            item.order = order;
            queued = item;
            simulation.queue.add(item, due, order);
        }
    }

    SimKernelHost(SimulationEngine simulation, SimNode node, Program.Part<M> part) {
        this.simulation = simulation;
        this.node = node;
        this.name = part.name();
        this.nameHash = simulation.nameHash(name);
        this.kernel = part.kernel();
    }

    /**
     * Lets the kernel handle an event. The caller must ensure that a message in the event has the kernel's message
     * type.
     */
    @SuppressWarnings("unchecked")
    void handleEvent(Event<?> event) {
        localNow = node.clock.toLocalNanos(simulation.now);
        handling = true;
        try {
            kernel.on((Event<M>) event, this);
        } finally {
            handling = false;
        }
    }

    @Override
    public long now() {
        requireInsideHandler();
        return localNow;
    }

    @Override
    public void send(NodeId to, M message) {
        requireInsideHandler();
        logEffect("send to ", to, message);
        simulation.links.send(node, this, to, simulation.codecs.isEmpty() ? message : encodeAndDecode(message));
    }

    @SuppressWarnings("unchecked")
    private M encodeAndDecode(M message) {
        MessageCodec<M> codec = (MessageCodec<M>) simulation.codecs.get(name);
        try {
            return codec == null ? message : codec.decode(codec.encode(message));
        } catch (MalformedMessage e) {
            throw new IllegalArgumentException("the codec cannot decode " + message + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        requireInsideHandler();
        if (atMostNanos < atLeastNanos) {
            throw new IllegalArgumentException(
                    "timer " + timer + " from " + atLeastNanos + " to " + atMostNanos + " ns: an empty range");
        }
        if (effectLog != null) {
            logEffect("start timer " + timer + " " + atLeastNanos + ".." + atMostNanos, "", null);
        }
        Timer started = getOrCreateTimer(timer);
        simulation.fingerprint.mix(Fingerprint.EFFECTS, started.hash + 31 * atLeastNanos + atMostNanos);
        long lo = clampDelay(atLeastNanos);
        long hi = clampDelay(atMostNanos);
        started.cause = simulation.currentEvent;
        simulation.occurrence.retimed = true;
        long delay = lo == hi ? lo : node.timerStream().between(lo, hi);
        scheduleTimer(started, localNow + delay);
    }

    private void scheduleTimer(Timer started, long localDue) {
        started.running = true;
        started.localDue = localDue;
        started.due = Math.max(simulation.now, node.clock.toVirtualNanos(localDue));
        started.order = simulation.queue.allocateSequenceNumber();
        if (started.queued != null && started.queued.time <= started.due) {
            // The timer already has a queue entry with an earlier time. When that entry comes up, it is queued again
            // for the new due time. This makes it cheap to restart a timeout often.
            return;
        }
        if (started.queued != null) {
            started.queued.cancelled = true;
        }
        QueuedEvent.Timeout item = started.spare == null ? new QueuedEvent.Timeout(node, this, started) : started.spare;
        started.spare = null;
        started.enqueue(item, simulation);
    }

    /** Returns the running timers by name, each with the moment of virtual time at which it is due. */
    SortedMap<String, Long> runningTimers() {
        SortedMap<String, Long> running = new TreeMap<>();
        for (Timer timer : allTimers()) {
            if (timer.running) {
                running.put(timer.name, timer.due);
            }
        }
        return running;
    }

    boolean hasRunningTimer() {
        if (recentTimer != null && recentTimer.running) {
            return true;
        }
        for (Timer timer : allTimers()) {
            if (timer.running) {
                return true;
            }
        }
        return false;
    }

    private Collection<Timer> allTimers() {
        return timers == null ? List.of() : timers.values();
    }

    /** Forgets the timers of a process that has ended. */
    void discardTimers() {
        timers = null;
        recentTimer = null;
    }

    /** Reschedules all running timers after the node's clock was set. */
    void rescheduleTimers() {
        List<Timer> running = new ArrayList<>(allTimers());
        running.removeIf(timer -> !timer.running);
        // Overdue timers all fire at once, in this order.
        running.sort(Comparator.<Timer>comparingLong(timer -> timer.localDue).thenComparingLong(timer -> timer.order));
        running.forEach(timer -> scheduleTimer(timer, timer.localDue));
    }

    /**
     * Subtracts {@code nanos} from all stored virtual times. This is called when the simulation redefines the moment
     * {@code nanos} as time zero.
     */
    void shiftTimesBack(long nanos) {
        lastAskNanos -= nanos;
        for (Timer timer : allTimers()) {
            timer.due -= nanos;
            timer.cause = -1;
        }
    }

    /** Limits a delay, so that no sum of times overflows. */
    private static long clampDelay(long nanos) {
        return Math.min(Math.max(0, nanos), MAX_DELAY);
    }

    @Override
    public void stopTimer(String timer) {
        requireInsideHandler();
        logEffect("stop timer ", timer, null);
        Timer stopped = timers == null ? null : timers.get(timer);
        if (stopped != null) {
            simulation.occurrence.retimed |= stopped.running;
            stopped.running = false;
            if (timers.size() > MIN_PURGE) {
                // Remove the stopped timer from the map. A kernel may start and stop thousands of timers in a short
                // time, and keeping them would slow down tracing, which scans all timers at every event.
                timers.remove(timer);
                recentTimer = null;
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // a fast path: equal names are nearly always the same object
    private Timer getOrCreateTimer(String timerName) {
        if (recentTimer != null && recentTimer.name == timerName) {
            return recentTimer;
        }
        if (timers == null) {
            timers = new HashMap<>(4);
        }
        Timer timer = timers.get(timerName);
        if (timer == null) {
            if (timers.size() >= purgeAbove) {
                timers.values()
                        .removeIf(old -> !old.running && old.queued == null); // drop timers that are no longer in use
                purgeAbove = Math.max(MIN_PURGE, timers.size() * 2);
            }
            timer = new Timer(timerName);
            timers.put(timerName, timer);
        }
        recentTimer = timer;
        return timer;
    }

    @Override
    public long persist(String store, Value record) {
        requireInsideHandler();
        logEffect("persist in ", store, record);
        long ticket = ++tickets;
        node.addUnsyncedWrite(this, store, ticket, record);
        simulation.occurrence.written.add(new Occurrence.Written(store, ticket, record));
        return ticket;
    }

    @Override
    public int choose(String label, int n) {
        requireInsideHandler();
        if (n < 1) {
            throw new IllegalArgumentException("no choice " + label + " among " + n);
        }
        if (choices == null) {
            choices = new HashMap<>(4);
        }
        Choices.Stream stream = choices.get(label);
        if (stream == null) {
            stream = simulation.choices.stream("node/" + node.id.number() + "/" + name + "/" + label);
            choices.put(label, stream);
        }
        int chosen = stream.choose(n);
        if (effectLog != null) {
            effectLog.add(HandlerDeterminismCheck.Effect.ofChoice(label, n, chosen));
        }
        return chosen;
    }

    @Override
    public void publish(Notice notice) {
        requireInsideHandler();
        logEffect("publish", "", notice);
        simulation.occurrence.notices.add(notice);
    }

    @Override
    public void explain(Explanation explanation) {
        requireInsideHandler();
        logEffect("explain", "", explanation);
        simulation.occurrence.explanations.add(explanation);
    }

    private void logEffect(String what, Object which, Object content) {
        if (effectLog != null) {
            effectLog.add(new HandlerDeterminismCheck.Effect(what + which, content));
        }
    }

    /** Returns the time on the node's clock at the last event. */
    long localNow() {
        return localNow;
    }

    long lastWriteTicket() {
        return tickets;
    }

    int timerCount() {
        return allTimers().size();
    }

    private void requireInsideHandler() {
        if (!handling) {
            throw new IllegalStateException("the host of " + node.id + " is used outside its kernel's handler");
        }
    }
}

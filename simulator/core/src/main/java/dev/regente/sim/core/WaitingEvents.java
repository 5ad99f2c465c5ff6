package dev.regente.sim.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Lists the scheduled events of a simulation, and lets the user of an interactive run execute, delay or drop them. The
 * methods scan the whole queue, so they are too slow for automatic runs.
 */
final class WaitingEvents {
    private final SimulationEngine engine;
    private final EventQueue queue;

    WaitingEvents(SimulationEngine engine) {
        this.engine = engine;
        this.queue = engine.queue;
    }

    /** Returns the events that can happen, earliest first. */
    List<Waiting> listWaitingEvents() {
        List<QueuedEvent> items = new ArrayList<>(queue.allItems());
        items.removeIf(item -> !isWaiting(item));
        items.sort(Comparator.comparingLong(QueuedEvent::dueTime).thenComparingLong(item -> item.sequence));
        return items.stream().map(QueuedEvent::describe).toList();
    }

    /** Returns whether an event is due by the given moment. */
    boolean hasEventDueBy(long nanos) {
        return queue.anyMatch(nanos, item -> isWaiting(item) && item.dueTime() <= nanos);
    }

    /** Returns the events that wait for a paused process, and the messages that a fault holds back. */
    List<Waiting> listStalledEvents() {
        List<Waiting> all = new ArrayList<>();
        engine.nodes.all.forEach(node ->
                node.stalled.stream().filter(WaitingEvents::isStillValid).forEach(item -> all.add(item.describe())));
        all.addAll(engine.links.listHeldMessages());
        return all;
    }

    /**
     * Returns the message or request that the event with the given id would deliver. Returns null if there is no such
     * event, or if the event delivers neither.
     */
    Object findContent(long id) {
        List<QueuedEvent> all = new ArrayList<>(queue.allItems());
        all.removeIf(item -> !isWaiting(item));
        engine.nodes.all.forEach(node -> all.addAll(node.stalled));
        return all.stream()
                .filter(item -> item.sequence == id)
                .findFirst()
                .map(QueuedEvent::content)
                .orElseGet(() -> engine.links.findHeldMessage(id));
    }

    /** Executes an event now. Returns false if it is not scheduled or the run has been stopped. */
    boolean executeNow(long id) {
        QueuedEvent item = engine.violations.shouldEndRun() ? null : queue.remove(id);
        if (item == null) {
            return false;
        }
        if (item instanceof QueuedEvent.Timeout timeout) {
            timeout.order = timeout.timer.order;
        }
        engine.now = item.kind.isTimed ? Math.max(engine.now, item.dueTime()) : engine.now;
        engine.handleEvent(item);
        return true;
    }

    /** Delays a message in transit. Returns false if there is no such message. */
    boolean delayMessage(long id, long nanos) {
        QueuedEvent message = removeMessage(id);
        if (message != null) {
            queue.add(message, message.time + nanos, message.sequence);
        }
        return message != null;
    }

    /** Drops a message in transit. Returns false if there is no such message. */
    boolean dropMessage(long id) {
        QueuedEvent.Message message = removeMessage(id);
        if (message != null) {
            message.lost = true;
            engine.deliverOrDrop(message);
        }
        return message != null;
    }

    private QueuedEvent.Message removeMessage(long id) {
        boolean found = queue.allItems().stream()
                .anyMatch(item -> item.sequence == id && item instanceof QueuedEvent.Message && !item.cancelled);
        return found ? (QueuedEvent.Message) queue.remove(id) : null;
    }

    /** Resumes a paused process. */
    void resume(SimNode node) {
        queue.allItems().stream()
                .filter(item -> item.kind == QueuedEvent.Kind.RESUME && item.node == node && !item.isObsolete())
                .forEach(item -> queue.remove(item.sequence));
        engine.processes.resume(node);
    }

    /** Returns whether an event that waits for a paused process is still valid, and should therefore be listed. */
    private static boolean isStillValid(QueuedEvent item) {
        // A timer that expired during the pause is listed, unless it has been restarted or stopped.
        return !item.cancelled && (!(item instanceof QueuedEvent.Timeout timeout) || timeout.isCurrent());
    }

    private static boolean isWaiting(QueuedEvent item) {
        boolean stopped = item instanceof QueuedEvent.Timeout timeout
                && (!timeout.timer.running || timeout.timer.queued != timeout);
        return !item.isObsolete() && !stopped;
    }
}

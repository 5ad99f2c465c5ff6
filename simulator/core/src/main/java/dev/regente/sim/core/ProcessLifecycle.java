package dev.regente.sim.core;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.InvariantBroken;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Starts, stops and resumes the processes of simulated nodes, and notifies them when connections open or close. */
final class ProcessLifecycle {
    private final SimulationEngine engine;

    ProcessLifecycle(SimulationEngine engine) {
        this.engine = engine;
    }

    /**
     * Starts a process on the given node; does nothing if one is running.
     *
     * @param runsAs the id under which the process runs. It must be the {@code id} instance of a node, because it is
     *     compared by reference
     */
    void start(SimNode node, NodeId runsAs) {
        if (node.up) {
            return;
        }
        try {
            node.start(runsAs);
        } catch (RuntimeException e) {
            node.up = false;
            engine.reportViolation("kernel-threw", node.id, "no kernel: " + e);
            return;
        }
        if (engine.handlerTwin != null) {
            engine.handlerTwin.createTwinsFor(node);
        }
        int process = node.incarnation;
        for (SimKernelHost<?> part : node.parts) {
            if (node.up && node.incarnation == process) {
                Event<?> event = new Event.Started<>(node.disk.restored(part.name), node.disk.identity());
                engine.dispatch(part, node, Occurrence.Kind.STARTED, event, node.disk.identity(), -1);
            }
        }
        boolean startsConnected = engine.now == 0 && process == 1 && engine.program.startsConnected();
        for (SimNode peer : node.peers()) {
            if (startsConnected) {
                engine.links.connectWithoutNotifying(node, peer);
            } else {
                engine.links.reconnect(node, peer, engine.events - 1);
            }
        }
    }

    /**
     * Tells the run's checkers about a process that is already running at time zero, and about the notifications that
     * the process has published. The process's kernels (its state machines) receive no event.
     */
    void reportAlreadyRunning(SimNode node, List<Notice> published) {
        for (int i = 0; i < node.parts.size(); i++) {
            SimKernelHost<?> part = node.parts.get(i);
            engine.beginEvent(Occurrence.Kind.STARTED, node, part.name, part.nameHash, -1);
            engine.occurrence.event = new Event.Started<>(node.disk.restored(part.name), node.disk.identity());
            if (i == 0) {
                published.forEach(notice -> {
                    engine.occurrence.notices.add(notice);
                    engine.fingerprint.mixHashOf(Fingerprint.EFFECTS, notice);
                });
            }
            node.needsHash = true;
            engine.finishEvent();
        }
        engine.stateHashes.enqueueMarkedNode(node);
    }

    void stop(SimNode node, String why, boolean silent) {
        String torn = node.stop();
        engine.links.onProcessEnded(node, silent);
        engine.recordEvent(Occurrence.Kind.CRASHED, node, why + torn);
    }

    /** Reports an exception from a kernel as a violation and stops the node, as a real server does. */
    void onKernelException(SimNode node, Throwable failure) {
        if (failure instanceof InvariantBroken invariant) {
            engine.reportViolation(invariant.invariant(), node.id, invariant.getMessage());
        } else {
            engine.reportViolation("kernel-threw", node.id, failure + formatFirstFrame(failure));
        }
        stop(node, "stopped by " + failure.getClass().getSimpleName(), false);
    }

    /** Returns the first stack frame outside the JDK, whose frames differ between versions. */
    private static String formatFirstFrame(Throwable failure) {
        for (StackTraceElement frame : failure.getStackTrace()) {
            if (!frame.getClassName().startsWith("java.")
                    && !frame.getClassName().startsWith("jdk.")) {
                return " at " + frame;
            }
        }
        return "";
    }

    /**
     * Resumes a paused process. In a real process it depends on the event loop whether overdue timers or queued
     * messages are handled first, so the order is drawn at random.
     */
    void resume(SimNode node) {
        node.paused = false;
        engine.recordEvent(Occurrence.Kind.RESUMED, node, "goes on");
        List<QueuedEvent> stalled = new ArrayList<>(node.stalled);
        node.stalled.clear();
        // Events that a slow process had started to handle before the pause come first.
        stalled.sort(Comparator.comparing(item -> !item.served));
        int order = node.crashStream().choose(3);
        if (order > 0) {
            boolean timersFirst = order == 1;
            stalled.sort(Comparator.comparing(item -> item instanceof QueuedEvent.Timeout != timersFirst));
        }
        stalled.forEach(item -> engine.queue.add(item, engine.now));
    }

    /** Notifies all kernels of a process that its connection to a peer opened or closed. */
    void notifyOfConnectionChange(SimNode observer, SimNode peer, boolean up, long cause) {
        int process = observer.incarnation;
        if (peer.runsAs.equals(observer.runsAs)) {
            return; // one of the two nodes runs under the id of the other
        }
        for (SimKernelHost<?> part : observer.parts) {
            if (observer.up && observer.incarnation == process) {
                Event<?> event = up ? new Event.LinkUp<>(peer.runsAs) : new Event.LinkDown<>(peer.runsAs);
                Occurrence.Kind kind = up ? Occurrence.Kind.LINK_UP : Occurrence.Kind.LINK_DOWN;
                engine.dispatch(part, observer, kind, event, peer.runsAs.number(), cause);
            }
        }
    }
}

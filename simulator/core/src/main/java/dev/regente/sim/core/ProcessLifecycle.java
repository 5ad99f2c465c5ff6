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
     * Starts a process on the given node; does nothing if a process is already running there.
     *
     * @param runsAs the id under which the process runs, normally the node's own id. Pass the very object that is
     *     stored in the field {@code id} of a node, because this id is later compared with {@code ==}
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
                engine.dispatchToKernel(part, node, Occurrence.Kind.STARTED, event, node.disk.identity(), -1);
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
     * the process has published. The process's kernels receive no event.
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

    /**
     * Stops the node's process, and records the stop as a crash.
     *
     * @param why the description of the crash for the trace
     * @param silent whether the connections stay open, as after a power cut, so that peers do not see them close
     */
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

    /**
     * Formats the first stack frame of the failure that is not in the JDK. Frames of the JDK are skipped because they
     * differ between Java versions. Returns an empty string if there is no other frame.
     */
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
     * Resumes a paused process, which then handles the events that it missed. A real process might handle either its
     * overdue timers or its queued messages first, depending on its event loop, so the simulation chooses the order at
     * random.
     */
    void resume(SimNode node) {
        node.paused = false;
        engine.recordEvent(Occurrence.Kind.RESUMED, node, "goes on");
        List<QueuedEvent> stalled = new ArrayList<>(node.stalled);
        node.stalled.clear();
        // A fault can make a node slow, so that each event takes time. Events that such a node had already begun to
        // handle before the pause come first.
        stalled.sort(Comparator.comparing(item -> !item.served));
        int order = node.crashStream().choose(3);
        if (order > 0) {
            boolean timersFirst = order == 1;
            stalled.sort(Comparator.comparing(item -> item instanceof QueuedEvent.Timeout != timersFirst));
        }
        stalled.forEach(item -> engine.queue.add(item, engine.now));
    }

    /**
     * Notifies all kernels of the node {@code observer} that its connection to {@code peer} has opened or closed.
     *
     * @param up true if the connection has opened
     * @param cause the number of the event that caused the change
     */
    void notifyOfConnectionChange(SimNode observer, SimNode peer, boolean up, long cause) {
        int process = observer.incarnation;
        if (peer.runsAs.equals(observer.runsAs)) {
            return; // one of the two nodes runs under the id of the other
        }
        if (up && engine.sessions != null) {
            engine.sessions.announce(observer, peer.runsAs, SessionAnnouncer.sessionOf(peer, peer.incarnation), cause);
        }
        for (SimKernelHost<?> part : observer.parts) {
            if (observer.up && observer.incarnation == process) {
                Event<?> event = up ? new Event.LinkUp<>(peer.runsAs) : new Event.LinkDown<>(peer.runsAs);
                Occurrence.Kind kind = up ? Occurrence.Kind.LINK_UP : Occurrence.Kind.LINK_DOWN;
                engine.dispatchToKernel(part, observer, kind, event, peer.runsAs.number(), cause);
            }
        }
    }
}

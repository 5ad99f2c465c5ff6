package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.InvariantBroken;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.sim.determinism.UserKernelChecks;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.jvm.HandlerCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a {@linkplain Kernel kernel} for the model checker. Given the state of one node and an action, it computes the
 * states that the node can have afterwards. This class is not thread-safe.
 */
final class KernelRunner {
    private final ExploredCluster cluster;
    private final boolean slowDisk;
    // The order of this map does not matter, because it is never iterated.
    private final Map<List<Object>, Kernel<Object>> kernels = new HashMap<>();
    private final RecordingHost host = new RecordingHost();
    private final HandlerCall handling = HandlerCall.forCurrentThread();

    /**
     * Creates a runner for the kernels of a cluster.
     *
     * @param slowDisk true if a write becomes durable in a separate step, false if it is durable immediately
     */
    KernelRunner(ExploredCluster cluster, boolean slowDisk) {
        this.cluster = cluster;
        this.slowDisk = slowDisk;
    }

    /**
     * Returns a kernel restored to the given state, or null if the node is down. The instance may be reused, so it is
     * valid only until the next call to this runner.
     */
    Kernel<?> restoreKernel(int nodeIndex, NodeState state) {
        if (state.kernel() == null) {
            return null;
        }
        Kernel<Object> kernel = obtainKernel(cluster.nodes().get(nodeIndex), state);
        kernel.restore(state.kernel());
        return kernel;
    }

    /** Returns the steps that an action may cause: one for each combination of the kernel's random choices. */
    List<Step> computeSteps(NodeState before, KernelAction action) {
        NodeId node = cluster.nodes().get(action.node());
        NodeState withoutEvent = switch (action.kind()) {
            case CRASH -> before.afterCrash((int) action.number(), cluster::keepsOnlyLatestRecord);
            case WIPE -> before.afterDiskLoss();
            case RETURN -> before.afterRestoreFromBackup((int) action.number());
            case DROP -> before;
            case TICK -> before.afterClockJump(action.number());
            default -> null;
        };
        if (withoutEvent != null) {
            return List.of(createStepWithoutEvent(node, action, before, withoutEvent));
        }
        List<Step> steps = new ArrayList<>();
        host.resetChoices();
        do {
            steps.add(executeEvent(node, before, action));
        } while (host.advanceChoices());
        return steps;
    }

    boolean wasClockRead() {
        return host.clockWasRead;
    }

    private static Step createStepWithoutEvent(NodeId node, KernelAction action, NodeState before, NodeState after) {
        return new Step(action.kind(), node, null, before, after, List.of(), List.of(), List.of(), List.of(), "", null);
    }

    private Step executeEvent(NodeId node, NodeState before, KernelAction action) {
        NodeState begun = switch (action.kind()) {
            case RESTART -> before.afterStart(action.number());
            case DURABLE -> before.afterOldestWriteSynced(cluster::keepsOnlyLatestRecord);
            case LINK -> before.afterLinkChange((int) action.number(), action.connected());
            default -> before;
        };
        Event<Object> event = createEvent(node, before, action);
        host.prepareForEvent(begun);
        if (action.timer() != null) {
            host.timers.remove(action.timer());
        }
        Kernel<Object> kernel = obtainKernel(node, begun);
        if (begun.kernel() != null) {
            kernel.restore(begun.kernel());
        }
        BrokenProperty violation = null;
        NodeState after = begun;
        handling.begin(() -> kernel.getClass().getName() + " on " + node + ": " + event);
        try {
            kernel.on(event, host);
            if (action.kind() == Step.Kind.RESTART) {
                deliverLinkUpEvents(kernel, begun.links());
            }
            after = slowDisk ? begun : syncAll(kernel, begun);
            after = after.afterEvent(kernel.save(), List.copyOf(host.timers), host.pending, host.tickets);
        } catch (InvariantBroken e) {
            violation = new BrokenProperty(e.invariant(), node + ": " + e.getMessage());
        } catch (RuntimeException e) {
            violation = new BrokenProperty("kernel-throws", node + ": " + e);
        } finally {
            handling.end();
        }
        if (violation == null && !cluster.isSaveKnownComplete()) {
            UserKernelChecks.requireFullySavedState(
                    kernel, obtainKernel(node, after), () -> "after " + event + " on " + node);
        }
        return new Step(
                action.kind(),
                node,
                event,
                before,
                after,
                host.sent,
                host.written,
                host.notices,
                host.explanations,
                host.describeChoices(),
                violation);
    }

    private void deliverLinkUpEvents(Kernel<Object> kernel, long links) {
        for (int peer = 0; peer < cluster.nodes().size(); peer++) {
            if (((links >> peer) & 1) != 0) {
                kernel.on(new Event.LinkUp<>(cluster.nodes().get(peer)), host);
            }
        }
    }

    /** Makes all writes durable at once, and passes the kernel a {@code Durable} event for each. */
    private NodeState syncAll(Kernel<Object> kernel, NodeState begun) {
        NodeState now = begun;
        while (!host.pending.isEmpty()) {
            long ticket = host.pending.get(0).ticket();
            now = now.afterEvent(null, List.of(), host.pending, 0)
                    .afterOldestWriteSynced(cluster::keepsOnlyLatestRecord);
            host.pending.remove(0);
            kernel.on(new Event.Durable<>(ticket), host);
        }
        return now;
    }

    private Event<Object> createEvent(NodeId node, NodeState before, KernelAction action) {
        return switch (action.kind()) {
            case DELIVER, DUPLICATE ->
                new Event.Received<>(
                        cluster.nodes().get(action.sender()), action.message().content());
            case TIMER -> new Event.TimerFired<>(action.timer());
            case DURABLE -> new Event.Durable<>(before.pending().get(0).ticket());
            case RESTART ->
                new Event.Started<>(new Restored(before.durable(), before.copies()), computeDiskId(node, before));
            case LINK -> {
                NodeId peer = cluster.nodes().get((int) action.number());
                yield action.connected() ? new Event.LinkUp<>(peer) : new Event.LinkDown<>(peer);
            }
            case ASK -> new Event.Asked<>(action.asking().ask());
            default ->
                throw new IllegalStateException("internal error: no kernel event corresponds to the action " + action);
        };
    }

    /**
     * Returns an id for the node's disk. The id changes whenever the disk is lost. If the node has no persistent disk,
     * the id also changes at every restart.
     */
    private long computeDiskId(NodeId node, NodeState state) {
        return 1_000L * node.number() + state.wipes() + (cluster.keepsDisk(node) ? 0 : state.life()) + 1;
    }

    /**
     * Returns a kernel instance for the node. Unless the node has just started, the caller must restore the kernel's
     * state. If the kernel's {@code restore} is known to overwrite every field, one instance is reused for all states
     * of the node.
     */
    // The cast is safe, because kernels receive messages only from kernels of the same class.
    @SuppressWarnings("unchecked")
    private Kernel<Object> obtainKernel(NodeId node, NodeState state) {
        boolean restarted = state.life() > 1;
        return state.kernel() == null || !cluster.isSaveKnownComplete()
                ? (Kernel<Object>) cluster.createKernel(node, restarted)
                : kernels.computeIfAbsent(
                        List.of(node, restarted), key -> (Kernel<Object>) cluster.createKernel(node, restarted));
    }
}

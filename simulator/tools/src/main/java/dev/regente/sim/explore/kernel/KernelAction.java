package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.search.Action;
import java.util.List;

/**
 * An action on one node, or on the clocks of all.
 *
 * @param node the node, from 0; -1 for all
 * @param message the message that is received or lost; null if there is none
 * @param timer the timer that expires; null if there is none
 * @param number depends on the kind: for a crash, how many writes survive; for a connection, the peer; for a\n *
 *     restart, a bit mask of the connected nodes; for a clock jump, its length in nanoseconds
 * @param connected whether a connection opens
 * @param asking the request of the application; null if there is none
 */
record KernelAction(
        Step.Kind kind,
        int node,
        Message message,
        String timer,
        long number,
        boolean connected,
        ExploredCluster.Asking asking)
        implements Action {
    static KernelAction of(Step.Kind kind, int node, long number) {
        return new KernelAction(kind, node, null, null, number, false, null);
    }

    static KernelAction of(Step.Kind kind, Message message) {
        return new KernelAction(kind, message.to(), message, null, 0, false, null);
    }

    static KernelAction timer(int node, String timer) {
        return new KernelAction(Step.Kind.TIMER, node, null, timer, 0, false, null);
    }

    static KernelAction link(int node, int peer, boolean connected) {
        return new KernelAction(Step.Kind.LINK, node, null, null, peer, connected, null);
    }

    static KernelAction ask(int node, ExploredCluster.Asking asking) {
        return new KernelAction(Step.Kind.ASK, node, null, null, 0, false, asking);
    }

    @Override
    public Object source() {
        return List.of(node, message != null ? message.from() : timer != null ? timer : kind);
    }

    @Override
    public int sender() {
        return message == null ? -1 : message.from();
    }
}

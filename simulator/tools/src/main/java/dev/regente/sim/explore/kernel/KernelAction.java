package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.search.Action;
import java.util.List;

/**
 * An action that the model checker can take: an event on one node, such as a delivery or a crash, or a jump of all
 * clocks.
 *
 * @param node the zero-based index of the node, or -1 for a jump of all clocks
 * @param message the message that is received or lost; null if there is none
 * @param timer the timer that expires; null if there is none
 * @param number an argument whose meaning depends on the kind: for a crash, the number of pending writes that survive;
 *     for a restored disk, the number of records that remain; for a connection, the index of the peer; for a restart, a
 *     bit mask of the connected nodes; for a clock jump, its length in nanoseconds
 * @param connected true if the connection opens, false if it closes
 * @param asking the request of the application; null if there is none
 */
record KernelAction(
        Step.Kind kind,
        int node,
        InFlightMessage message,
        String timer,
        long number,
        boolean connected,
        ExploredCluster.Asking asking)
        implements Action {
    static KernelAction of(Step.Kind kind, int node, long number) {
        return new KernelAction(kind, node, null, null, number, false, null);
    }

    static KernelAction of(Step.Kind kind, InFlightMessage message) {
        return new KernelAction(kind, message.to(), message, null, 0, false, null);
    }

    static KernelAction ofTimer(int node, String timer) {
        return new KernelAction(Step.Kind.TIMER, node, null, timer, 0, false, null);
    }

    static KernelAction ofLinkChange(int node, int peer, boolean connected) {
        return new KernelAction(Step.Kind.LINK, node, null, null, peer, connected, null);
    }

    static KernelAction ofRequest(int node, ExploredCluster.Asking asking) {
        return new KernelAction(Step.Kind.ASK, node, null, null, 0, false, asking);
    }

    /** Returns a key that is equal for all messages on one link, and for all expiries of one timer. */
    @Override
    public Object source() {
        return List.of(node, message != null ? message.from() : timer != null ? timer : kind);
    }

    @Override
    public int sender() {
        return message == null ? -1 : message.from();
    }
}

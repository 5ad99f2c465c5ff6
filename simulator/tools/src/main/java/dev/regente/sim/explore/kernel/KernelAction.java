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
 * @param number an argument whose meaning depends on the kind. For a crash, it is the number of pending writes that
 *     survive. For a restored disk, it is the number of records that remain. For a connection change, it is the index
 *     of the peer. For a restart, it is a bit mask of the connected nodes. For a clock jump, it is the length of the
 *     jump in nanoseconds
 * @param connected for a connection change, true if the connection opens and false if it closes
 * @param asking the request that the application makes to the node; null if there is none
 */
record KernelAction(
        Step.Kind kind,
        int node,
        InFlightMessage message,
        String timer,
        long number,
        boolean connected,
        ExploredCluster.PossibleRequest asking)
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

    static KernelAction ofRequest(int node, ExploredCluster.PossibleRequest asking) {
        return new KernelAction(Step.Kind.ASK, node, null, null, 0, false, asking);
    }

    /**
     * Returns a key that identifies where this action comes from: a link, a timer, or else the node and the kind of
     * action. For example, all deliveries on one link have equal keys. Random schedulers assign priorities by this key.
     */
    @Override
    public Object source() {
        return List.of(node, message != null ? message.from() : timer != null ? timer : kind);
    }

    @Override
    public int sender() {
        return message == null ? -1 : message.from();
    }
}

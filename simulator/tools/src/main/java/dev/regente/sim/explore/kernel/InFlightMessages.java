package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.Network;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages that have been sent but not yet received, in one state of the model checker. The collection is
 * immutable. It is kept sorted, so that two states with the same messages are equal.
 *
 * <p>Messages are normally sorted by receiver and then by hash. In a FIFO network they are sorted by receiver, then by
 * sender, and then by the order of sending.
 */
final class InFlightMessages {
    private static final int SPARE_CAPACITY = 16;

    private final Network network;
    private final InFlightMessage[] all;
    final long hash;

    private InFlightMessages(Network network, InFlightMessage... all) {
        this.network = network;
        this.all = all;
        long sum = all.length;
        for (InFlightMessage each : all) {
            sum = ContentHashes.of(sum, each.hash());
        }
        this.hash = sum;
    }

    static InFlightMessages empty(Network network) {
        return new InFlightMessages(network);
    }

    InFlightMessages withAdded(List<InFlightMessage> sent) {
        if (sent.isEmpty()) {
            return this;
        }
        List<InFlightMessage> more = new ArrayList<>(all.length + SPARE_CAPACITY);
        more.addAll(List.of(all));
        for (InFlightMessage message : sent) {
            int at = 0;
            while (at < more.size() && !sortsBefore(message, more.get(at))) {
                at++;
            }
            boolean known = at > 0 && more.get(at - 1).equals(message);
            if (network != Network.SET || !known) {
                more.add(at, message);
            }
        }
        return new InFlightMessages(network, more.toArray(InFlightMessage[]::new));
    }

    private boolean sortsBefore(InFlightMessage one, InFlightMessage other) {
        if (one.to() != other.to()) {
            return one.to() < other.to();
        }
        return network == Network.FIFO ? one.from() < other.from() : Long.compareUnsigned(one.hash(), other.hash()) < 0;
    }

    /** Returns a copy from which the first occurrence of {@code message} is removed. */
    InFlightMessages without(InFlightMessage message) {
        List<InFlightMessage> less = new ArrayList<>(List.of(all));
        less.remove(message);
        return new InFlightMessages(network, less.toArray(InFlightMessage[]::new));
    }

    /**
     * Returns the messages that {@code node} may receive next. Equal messages are listed once. In a FIFO network, only
     * the oldest message of each link is listed.
     */
    List<InFlightMessage> findDeliverable(int node) {
        List<InFlightMessage> next = new ArrayList<>();
        InFlightMessage last = null;
        for (InFlightMessage each : all) {
            if (each.to() == node) {
                boolean isBehind =
                        last != null && (network == Network.FIFO ? last.from() == each.from() : last.equals(each));
                if (!isBehind) {
                    next.add(each);
                }
                last = each;
            }
        }
        return next;
    }

    List<InFlightMessage> all() {
        return List.of(all);
    }
}

package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.Network;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages in flight in one state of the model checker. The collection is immutable and sorted, so that equal sets
 * of messages give equal states. It is sorted by receiver and then by hash; in a FIFO network, by receiver, sender and
 * order of sending.
 */
final class InFlightMessages {
    private static final int SPARE_CAPACITY = 16;

    private final Network network;
    private final Message[] all;
    final long hash;

    private InFlightMessages(Network network, Message... all) {
        this.network = network;
        this.all = all;
        long sum = all.length;
        for (Message each : all) {
            sum = Hash.of(sum, each.hash());
        }
        this.hash = sum;
    }

    static InFlightMessages empty(Network network) {
        return new InFlightMessages(network);
    }

    InFlightMessages with(List<Message> sent) {
        if (sent.isEmpty()) {
            return this;
        }
        List<Message> more = new ArrayList<>(all.length + SPARE_CAPACITY);
        more.addAll(List.of(all));
        for (Message message : sent) {
            int at = 0;
            while (at < more.size() && !isBefore(message, more.get(at))) {
                at++;
            }
            boolean known = at > 0 && more.get(at - 1).equals(message);
            if (network != Network.SET || !known) {
                more.add(at, message);
            }
        }
        return new InFlightMessages(network, more.toArray(Message[]::new));
    }

    private boolean isBefore(Message one, Message other) {
        if (one.to() != other.to()) {
            return one.to() < other.to();
        }
        return network == Network.FIFO ? one.from() < other.from() : Long.compareUnsigned(one.hash(), other.hash()) < 0;
    }

    /** Returns a copy from which the first occurrence of {@code message} is removed. */
    InFlightMessages without(Message message) {
        List<Message> less = new ArrayList<>(List.of(all));
        less.remove(message);
        return new InFlightMessages(network, less.toArray(Message[]::new));
    }

    /**
     * Returns the messages that {@code node} may receive next. Equal messages are listed once. In a FIFO network, only
     * the oldest message of each link is listed.
     */
    List<Message> findDeliverable(int node) {
        List<Message> next = new ArrayList<>();
        Message last = null;
        for (Message each : all) {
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

    List<Message> all() {
        return List.of(all);
    }
}

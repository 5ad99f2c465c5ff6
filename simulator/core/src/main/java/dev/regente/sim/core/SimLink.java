package dev.regente.sim.core;

import java.util.function.Consumer;

/**
 * One direction of the simulated network link between two nodes, with its cuts and its connection state. It is created
 * on first use.
 */
final class SimLink {
    final SimNode from;
    final SimNode to;
    private Choices.Stream transit;
    private Choices.Stream hints;
    private Latency latency;
    int cuts;
    long lastArrival;
    /**
     * The process of the node {@code to} that {@code from} is connected to, or 0 if there is no connection. The
     * processes of a node are numbered from 1, and each restart gets the next number.
     */
    int connectedTo;

    SimLink(SimNode from, SimNode to) {
        this.from = from;
        this.to = to;
    }

    /** Returns the source of random choices for the losses and latencies of messages. */
    Choices.Stream transitStream(Choices choices) {
        if (transit == null) {
            transit = choices.stream(streamLabel());
        }
        return transit;
    }

    /** Returns the latency between the regions of the two nodes. */
    Latency latency(Conditions.Network network) {
        if (latency == null) {
            Regions regions = network.regions();
            latency = regions.latencyBetween(from.region(regions), to.region(regions), network.latency());
        }
        return latency;
    }

    /**
     * Returns the source of the random choices that decide how long it takes the node {@code from} to notice that the
     * connection has opened or closed.
     */
    Choices.Stream notificationStream(Choices choices) {
        if (hints == null) {
            hints = choices.stream(streamLabel() + "/hint");
        }
        return hints;
    }

    private String streamLabel() {
        return "link/" + from.id.number() + ">" + to.id.number();
    }

    /** A hash table of the outgoing links of one node, keyed by their destination. Links are never removed. */
    static final class Table {
        private SimLink[] slots;
        private int used;
        private SimLink recent;

        /** Returns the link to the node {@code to}, or null if that link was never used. */
        SimLink find(SimNode to) {
            SimLink last = recent;
            if (last != null && last.to == to) {
                return last;
            }
            if (slots == null) {
                return null;
            }
            SimLink found = slots[findSlot(slots, to)];
            if (found != null) {
                recent = found;
            }
            return found;
        }

        /** Returns the link to the node {@code to}, and creates it if necessary. */
        SimLink getOrCreate(SimNode from, SimNode to) {
            SimLink link = find(to);
            return link != null ? link : add(new SimLink(from, to));
        }

        private SimLink add(SimLink link) {
            if (slots == null) {
                slots = new SimLink[2];
            } else if (used * 2 >= slots.length) {
                SimLink[] larger = new SimLink[slots.length * 2];
                for (SimLink old : slots) {
                    if (old != null) {
                        larger[findSlot(larger, old.to)] = old;
                    }
                }
                slots = larger;
            }
            slots[findSlot(slots, link.to)] = link;
            used++;
            recent = link;
            return link;
        }

        /**
         * Returns the array index of the link to the node {@code to}. If there is no such link, returns the free index
         * at which to insert it. The loop always ends, because the table is never full.
         */
        private static int findSlot(SimLink[] slots, SimNode to) {
            int mask = slots.length - 1;
            int at = ((to.index * 0x9E3779B9) >>> 7) & mask;
            while (slots[at] != null && slots[at].to != to) {
                at = (at + 1) & mask;
            }
            return at;
        }

        void forEach(Consumer<SimLink> action) {
            for (int i = 0; slots != null && i < slots.length; i++) {
                if (slots[i] != null) {
                    action.accept(slots[i]);
                }
            }
        }
    }
}

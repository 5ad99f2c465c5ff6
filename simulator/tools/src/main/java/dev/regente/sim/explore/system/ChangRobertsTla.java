package dev.regente.sim.explore.system;

import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Explorable;
import dev.regente.sim.explore.search.Model;

/**
 * The Chang-Roberts ring election as its TLA+ specification defines it. Its state counts are known, so it serves as a
 * reference for the explorer.
 */
public class ChangRobertsTla implements Explorable {
    @Override
    public String name() {
        return "chang-roberts-tla";
    }

    @Override
    public String description() {
        return "the ring of Chang and Roberts as the TLA+ examples have it, packed; all sets of starters";
    }

    @Override
    public Bounds standard() {
        return Bounds.NONE.with(Bound.NODES, 6);
    }

    @Override
    public Model<?> open(Bounds bounds) {
        for (Bound bound : bounds.numbers().keySet()) {
            if (bound != Bound.NODES) {
                throw new IllegalArgumentException(
                        name() + " does not support the bound " + bound.word() + ": it has no faults");
            }
        }
        return ring(bounds.get(Bound.NODES));
    }

    /** Returns the state space of a ring of this size. */
    Model<Long> ring(int nodes) {
        return PackedRing.inOrder(nodes);
    }

    /** The same specification on rings with the ids in every order. */
    public static final class Rings extends ChangRobertsTla {
        @Override
        public String name() {
            return "chang-roberts-rings";
        }

        @Override
        public String description() {
            return "chang-roberts-tla with the ids in every order around the ring";
        }

        @Override
        public Bounds standard() {
            return Bounds.NONE.with(Bound.NODES, 5);
        }

        @Override
        Model<Long> ring(int nodes) {
            return PackedRing.inEveryOrder(nodes);
        }
    }
}

package dev.regente.sim.explore.system;

import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Explorable;
import dev.regente.sim.explore.search.Model;

/**
 * Offers the Chang-Roberts ring election to the model checker, exactly as the algorithm's published TLA+ specification
 * defines it. The number of states of that specification is known, so exploring this system tests the model checker
 * itself.
 */
public class ChangRobertsTla implements Explorable {
    @Override
    public String name() {
        return "chang-roberts-tla";
    }

    @Override
    public String description() {
        return "the Chang-Roberts ring election as specified in the TLA+ examples; any set of nodes may start";
    }

    /** Returns the default bounds. */
    @Override
    public Bounds standard() {
        return Bounds.NONE.with(Bound.NODES, 6);
    }

    /** Creates the state space within the given bounds. */
    @Override
    public Model<?> open(Bounds bounds) {
        for (Bound bound : bounds.numbers().keySet()) {
            if (bound != Bound.NODES) {
                throw new IllegalArgumentException(
                        name() + " does not support the bound " + bound.word() + ": it has no faults");
            }
        }
        return createRing(bounds.get(Bound.NODES));
    }

    /** Creates the model of a ring with the given number of nodes. */
    Model<Long> createRing(int nodes) {
        return PackedRingModel.withAscendingIds(nodes);
    }

    /** A variant that explores every order of the ids around the ring, instead of only the ascending order. */
    public static final class AllIdOrders extends ChangRobertsTla {
        @Override
        public String name() {
            return "chang-roberts-rings";
        }

        @Override
        public String description() {
            return "like chang-roberts-tla, but tries every order of the node ids around the ring";
        }

        @Override
        public Bounds standard() {
            return Bounds.NONE.with(Bound.NODES, 5);
        }

        @Override
        Model<Long> createRing(int nodes) {
            return PackedRingModel.withEveryIdOrder(nodes);
        }
    }
}

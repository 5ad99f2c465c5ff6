package dev.regente.sim.algorithm.paper;

/**
 * The unidirectional ring election of G. Peterson, <i>An O(n log n) Unidirectional Algorithm for the Circular Extrema
 * Problem</i>, ACM TOPLAS 4(4), 1982; the basic form. An active node sends its temporary id t, receives a, sends the
 * larger of the two, and receives b. If a is at least as large as t and b, the node stays active, with a as its
 * temporary id; otherwise it only forwards messages from then on. If it receives its own t, then t is the largest id of
 * all nodes that started the election, and wins.
 *
 * <p>Assumes a ring in one direction, FIFO links, no failures. The message counts equal those of {@link
 * DolevKlaweRodeh}: b is the larger temporary id of the two preceding active nodes, so the same nodes stay active in
 * both algorithms.
 */
public final class Peterson extends TwoIdRing {

    /** Creates the state machine of the node that {@code setting} describes. */
    public Peterson(Setting setting) {
        super(setting, "peterson", "FIRST", "SECOND");
    }

    @Override
    int secondIdToSend(int a) {
        return Math.max(held, a);
    }

    @Override
    boolean staysActive(int a, int b) {
        return a >= Math.max(held, b);
    }
}

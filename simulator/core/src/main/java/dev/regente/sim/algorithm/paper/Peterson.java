package dev.regente.sim.algorithm.paper;

/**
 * The unidirectional ring election of G. Peterson, <i>An O(n log n) Unidirectional Algorithm for the Circular Extrema
 * Problem</i>, ACM TOPLAS 4(4), 1982, in its basic form.
 *
 * <p>A node that still competes is called active, and holds a temporary id {@code t} (the field {@code held}), at first
 * its own id. In each phase it sends {@code t} and receives an id {@code a}; it then sends the larger of the two and
 * receives an id {@code b}. If {@code a} is at least as large as both {@code t} and {@code b}, the node stays active,
 * with {@code a} as its new temporary id. Otherwise it only forwards messages from then on. If a node receives its own
 * {@code t}, then {@code t} is the largest id of all nodes that started the election, and the node with that id wins.
 *
 * <p>The algorithm assumes a unidirectional ring, FIFO links and no failures. It sends as many messages as {@link
 * DolevKlaweRodeh}, because the same nodes stay active in both algorithms.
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

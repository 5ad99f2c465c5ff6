package dev.regente.sim.algorithm.paper;

/**
 * The ring election of D. Dolev, M. Klawe, M. Rodeh, <i>An O(n log n) Unidirectional Distributed Algorithm for Extrema
 * Finding in a Circle</i>, Journal of Algorithms 3, 1982, in its basic form.
 *
 * <p>A node that still competes is called active, and holds a temporary id {@code t} (the field {@code held}), at first
 * its own id. In each phase it sends {@code t} and receives an id {@code a}; it then sends {@code a} and receives an id
 * {@code b}. If {@code a} is larger than both {@code t} and {@code b}, the node stays active, with {@code a} as its new
 * temporary id. Otherwise it only forwards messages from then on. If a node receives its own {@code t}, then {@code t}
 * is the largest id of all nodes that started the election, and the node with that id wins.
 *
 * <p>The algorithm assumes a unidirectional ring, FIFO links and no failures. With n nodes, it sends 2n messages in
 * each phase, n to detect that one active node is left, and n to announce the winner. Each phase keeps only the ids
 * that are larger than both of their neighbours, so there are at most floor(log2 n) phases.
 */
public final class DolevKlaweRodeh extends TwoIdRing {

    /** Creates the state machine of the node that {@code setting} describes. */
    public DolevKlaweRodeh(Setting setting) {
        super(setting, "dkr", "ONE", "TWO");
    }

    @Override
    int secondIdToSend(int a) {
        return a;
    }

    @Override
    boolean staysActive(int a, int b) {
        return a > held && a > b;
    }
}

package dev.regente.sim.algorithm.paper;

/**
 * The ring election of D. Dolev, M. Klawe, M. Rodeh, <i>An O(n log n) Unidirectional Distributed Algorithm for Extrema
 * Finding in a Circle</i>, Journal of Algorithms 3, 1982; the basic form. An active node holds a temporary id t. It
 * sends (1, t), receives (1, a), sends (2, a) and receives (2, b). If a is larger than t and b, the node stays active,
 * with a as its temporary id; otherwise it only forwards messages from then on. If it receives its own t, then t is the
 * largest id of all nodes that started the election, and wins.
 *
 * <p>Assumes a ring in one direction, FIFO links, no failures. Messages: 2n for each of P phases, n to detect that one
 * active node is left, n to announce. Each phase keeps only the ids that are local maxima on the ring, so P is at most
 * floor(lg n).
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

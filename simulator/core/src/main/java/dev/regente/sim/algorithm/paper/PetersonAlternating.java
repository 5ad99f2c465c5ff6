package dev.regente.sim.algorithm.paper;

/**
 * The second ring election of G. Peterson, ACM TOPLAS 4(4), 1982, reconstructed from its description. Each node sends
 * only one message in each phase.
 *
 * <p>A node that still competes is called active, and holds a temporary id {@code t} (the field {@code held}), at first
 * its own id. In each phase it sends {@code t} and receives an id {@code a}. In an odd phase, the node stays active if
 * {@code t} is larger than {@code a}. In an even phase, it stays active if {@code a} is larger than {@code t}, and
 * takes {@code a} as its new temporary id. If a node receives its own {@code t}, then {@code t} is the largest id of
 * all nodes that started the election, and the node with that id wins.
 *
 * <p>The algorithm assumes a unidirectional ring, FIFO links and no failures. With n nodes, it sends n messages in each
 * phase, n to detect that one active node is left, and n to announce the winner. There are at most about 1.44 log2 n
 * phases.
 */
public final class PetersonAlternating extends TemporaryIdRing {

    /** Creates the state machine of the node that {@code setting} describes. */
    public PetersonAlternating(Setting setting) {
        super(setting, "peterson-alternating", "CANDIDATE");
    }

    @Override
    void onIdReceived(int id) {
        if (id == held) {
            announceTemporaryIdAsWinner();
        } else {
            boolean oddPhase = phases % 2 == 0; // "phases" counts completed phases, so phase 1 has the value 0
            endPhase(oddPhase ? held > id : id > held, Math.max(held, id));
        }
    }
}

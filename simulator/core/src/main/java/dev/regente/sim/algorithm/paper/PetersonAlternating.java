package dev.regente.sim.algorithm.paper;

/**
 * The second ring election of G. Peterson, ACM TOPLAS 4(4), 1982, reconstructed from its description: one message in
 * each phase. An active node sends its temporary id t and receives a. In odd phases it stays active if t is larger than
 * a; in even phases if a is larger than t, and then a is its new temporary id. If it receives its own t, then t is the
 * largest id of all nodes that started the election, and wins.
 *
 * <p>Assumes a ring in one direction, FIFO links, no failures. Messages: n for each of k phases, n to detect that one
 * active node is left, n to announce; k is at most about 1.44 lg n.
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

package dev.regente.sim.sales;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Notices a voter that is wiped while a majority of the first voters is new, and is then admitted as a founder. */
final class SecondFoundingDetector implements Checker {
    private final List<NodeId> firstVoters;
    private final Set<NodeId> mayFoundAgain = new HashSet<>();
    private boolean hasSeenSecondFounding;

    SecondFoundingDetector(List<NodeId> firstVoters) {
        this.firstVoters = firstVoters;
    }

    boolean hasSeenSecondFounding() {
        return hasSeenSecondFounding;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (ReplicaChecker.isDiskLoss(occurrence)) {
            long fresh = firstVoters.stream().filter(each -> isNew(each, world)).count();
            if (firstVoters.contains(node) && 2 * fresh > firstVoters.size()) {
                mayFoundAgain.add(node);
            }
        } else if (occurrence.event() != null
                && SalesClusterSimulation.ELECTION.equals(occurrence.part())
                && mayFoundAgain.contains(node)) {
            TermRecord record =
                    world.kernel(node, occurrence.part(), ElectionKernel.class).termRecord();
            if (record.disk().admitted()) {
                mayFoundAgain.remove(node);
                // A replacement takes over the term of the others; a founder begins without one.
                hasSeenSecondFounding |= record.promisedTerm() == 0;
            }
        }
    }

    private static boolean isNew(NodeId node, World world) {
        return ServerProcesses.readRecord(world, node)
                .filter(record -> record.disk().admitted() || record.disk().returned())
                .isEmpty();
    }
}

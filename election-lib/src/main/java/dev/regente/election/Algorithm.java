package dev.regente.election;

import dev.regente.election.bully.BullyNominator;
import dev.regente.election.bully.ClassicBully;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.ring.ClassicSettings;
import dev.regente.election.ring.ListRing;
import dev.regente.election.ring.RingNominator;
import java.util.function.Function;

/** The algorithm that chooses the candidate. It decides how soon and in which order nodes try, not how safe the result is. */
public enum Algorithm {
    /**
     * Chooses the available node with the highest priority (Garcia-Molina, 1982). A majority or a lease store then
     * confirms it.
     */
    BULLY,
    /**
     * Passes a message around the ring of voters, in their configured order, and chooses the best node that it finds.
     * A majority or a lease store then confirms that node.
     */
    RING;

    /**
     * Returns the factory of this algorithm's nominator, the part of a kernel that decides when a node becomes a
     * candidate.
     */
    Function<Nominator.Confirmation, Nominator> nominator() {
        return this == BULLY ? BullyNominator::new : RingNominator::new;
    }

    /** Creates the kernel of this algorithm as the textbooks have it, in which nobody confirms the leader. */
    Kernel<ElectionMessage> classicKernel(ElectionSettings settings) {
        return this == BULLY ? new ClassicBully(settings) : new ListRing(ClassicSettings.of(settings));
    }
}

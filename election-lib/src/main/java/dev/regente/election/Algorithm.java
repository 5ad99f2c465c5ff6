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
    /** The available node of the highest rank (Garcia-Molina, 1982), made safe. */
    BULLY,
    /** The best node that a message round the ring of voters finds, in their configured order; made safe. */
    RING;

    /** Returns this algorithm as the part of a kernel that decides when a node campaigns. */
    Function<Nominator.Confirmation, Nominator> nominator() {
        return this == BULLY ? BullyNominator::new : RingNominator::new;
    }

    /** Creates the kernel of this algorithm as the textbooks have it, in which nobody confirms the leader. */
    Kernel<ElectionMessage> classicKernel(ElectionSettings settings) {
        return this == BULLY ? new ClassicBully(settings) : new ListRing(ClassicSettings.of(settings));
    }
}

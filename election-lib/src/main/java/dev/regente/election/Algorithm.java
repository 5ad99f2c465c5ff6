package dev.regente.election;

import dev.regente.election.bully.BullyNominator;
import dev.regente.election.bully.ClassicBully;
import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.lease.kernel.LeaseKernel;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.ring.ClassicSettings;
import dev.regente.election.ring.ListRing;
import dev.regente.election.ring.RingNominator;

/** The algorithm that chooses the candidate. It decides how soon and in which order nodes try, not how safe the result is. */
public enum Algorithm {
    /** The available node of the highest rank (Garcia-Molina, 1982), made safe. */
    BULLY,
    /** The best node that a message round the ring of voters finds, in their configured order; made safe. */
    RING;

    /** Creates the kernel of a candidate whose leaders a lease store confirms. */
    Kernel<ElectionMessage> registerKernel(ElectionSettings settings, String storeName, long renewalNanos) {
        return new LeaseKernel(
                settings, storeName, renewalNanos, this == BULLY ? BullyNominator::new : RingNominator::new);
    }

    /** Creates the kernel of one node. */
    Kernel<ElectionMessage> kernel(ElectionSettings settings) {
        if (settings.safety() == dev.regente.election.protocol.SafetyLevel.CLASSIC) {
            return switch (this) {
                case BULLY -> new ClassicBully(settings);
                case RING -> new ListRing(ClassicSettings.of(settings));
            };
        }
        return switch (this) {
            case BULLY -> new ElectionKernel(settings, BullyNominator::new);
            case RING -> new ElectionKernel(settings, RingNominator::new);
        };
    }
}

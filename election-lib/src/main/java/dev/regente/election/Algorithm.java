package dev.regente.election;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.nomination.ClassicBully;
import dev.regente.election.nomination.ClassicRingSettings;
import dev.regente.election.nomination.ListRing;
import dev.regente.election.nomination.RingNominator;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.Nominator;
import java.util.function.Function;

/**
 * The algorithm that chooses the candidate. The algorithm decides how soon and in which order nodes become candidates;
 * it does not affect safety.
 */
public enum Algorithm {
    /**
     * Chooses the available node with the highest priority (Garcia-Molina, 1982). A majority or a lease store then
     * confirms it.
     */
    BULLY,
    /**
     * Passes a message around the ring of voters, in their configured order, and chooses the highest-ranked node that
     * the message reaches. A majority or a lease store then confirms that node.
     */
    RING;

    /** Returns a factory for this algorithm's {@link Nominator}. */
    Function<Nominator.Confirmation, Nominator> nominatorFactory() {
        return switch (this) {
            case BULLY -> BullyNominator::new;
            case RING -> RingNominator::new;
        };
    }

    /**
     * Creates the {@linkplain Kernel kernel} of the textbook version of this algorithm, in which no majority confirms
     * the leader.
     */
    Kernel<ElectionMessage> createClassicKernel(ElectionSettings settings) {
        return switch (this) {
            case BULLY -> new ClassicBully(settings);
            case RING -> new ListRing(ClassicRingSettings.of(settings));
        };
    }

    /** Returns whether all nodes must list the voters in the same order. */
    boolean usesOrderOfVoters() {
        return switch (this) {
            case BULLY -> false;
            case RING -> true;
        };
    }
}

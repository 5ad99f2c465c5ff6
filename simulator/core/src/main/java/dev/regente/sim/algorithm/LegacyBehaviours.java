package dev.regente.sim.algorithm;

import dev.regente.election.protocol.LegacyBehaviour;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.Set;

/** Translates the keys of a scenario into {@link LegacyBehaviour}. */
public final class LegacyBehaviours {
    private LegacyBehaviours() {}

    /** Returns the behaviour of earlier releases that the scenario asks of a nomination; none by default. */
    public static Set<LegacyBehaviour> ofNomination(Scenario.Cluster cluster) {
        return cluster.staggers() ? Set.of() : LegacyBehaviour.NOMINATION_OF_0_5;
    }

    /** Like {@link #ofNomination}, for a kernel at the safety level {@code classic}. */
    public static Set<LegacyBehaviour> ofClassicKernel(Scenario.Cluster cluster) {
        return LibrarySettings.isOn(cluster, LibrarySettings.UNLIMITED_COPIES)
                ? Set.of(LegacyBehaviour.FORWARDS_EVERY_COPY)
                : Set.of();
    }
}

package dev.regente.sim.election;

import dev.regente.election.protocol.LegacyBehaviour;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.EnumSet;
import java.util.Set;

/** Translates the keys of a scenario into {@link LegacyBehaviour}. See also {@link LaterRules}. */
public final class LegacyBehaviours {
    private LegacyBehaviours() {}

    /** Returns the behaviour of earlier releases that the settings ask for; none by default. */
    public static Set<LegacyBehaviour> of(Scenario.Cluster cluster) {
        Set<LegacyBehaviour> legacy = EnumSet.noneOf(LegacyBehaviour.class);
        if (!cluster.staggers()) {
            legacy.addAll(LegacyBehaviour.NOMINATION_OF_0_5);
        }
        if (LibrarySettings.isOn(cluster, LibrarySettings.UNLIMITED_COPIES)) {
            legacy.add(LegacyBehaviour.FORWARDS_EVERY_COPY);
        }
        return legacy;
    }
}

package dev.regente.kit;

import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Under random faults, the election keeps its promises at every step, and elects a leader after the last fault. */
class ElectionProperties {

    static final int TRIES = 300;

    /** Small clusters and leases have the most rules to break, so they are drawn more often. */
    static final FaultScenarios SCENARIOS = FaultScenarios.ofNodes(3, 3, 5)
            .algorithm("bully", "ring")
            .safety("leased", "leased", "tokens")
            .faults(FaultKind.values());

    static final FaultScenarios BULLY_AND_RING = SCENARIOS.sessions().leaseChanges();

    @Provide
    Arbitrary<FaultScenario> bullyAndRing() {
        return BULLY_AND_RING;
    }

    @Provide
    Arbitrary<FaultScenario> randomNomination() {
        return SCENARIOS.algorithm("random").sessions();
    }

    @Provide
    Arbitrary<FaultScenario> withoutVoters() {
        FaultScenarios usual = FaultScenarios.ofNodes(3, 5);
        return Arbitraries.oneOf(
                usual.algorithm("bully").safety("classic"),
                usual.algorithm("ring").safety("classic"),
                usual.algorithm("database"));
    }

    @Property(tries = 60, seed = "1")
    void classicAlgorithmsAndLeaseStoresKeepTheirPromises(@ForAll("withoutVoters") FaultScenario scenario) {
        scenario.check(new CheckedElection(Set.of()))
                .cover(Observation.FAULT, 80)
                .cover(Observation.LEADER_CHANGE, 40);
    }

    @Property(tries = TRIES, seed = "1")
    void bullyAndRingKeepTheirPromises(@ForAll("bullyAndRing") FaultScenario scenario) {
        scenario.check(new CheckedElection(Set.of()))
                .cover(Observation.FAULT, 90)
                .cover(Observation.LONG_PARTITION, 60)
                .cover(Observation.LEADER_CRASH, 45)
                .cover(Observation.LEADER_CHANGE, 65)
                .cover(Observation.CRASH_DURING_WRITE, 15)
                .cover(Observation.FAULT_DURING_ELECTION, 60);
    }

    @Property(tries = 30, seed = "1")
    void randomNominationKeepsThePromises(@ForAll("randomNomination") FaultScenario scenario) {
        scenario.check(new CheckedElection(Set.of()))
                .cover(Observation.FAULT, 80)
                .cover(Observation.LONG_PARTITION, 50)
                .cover(Observation.LEADER_CRASH, 30)
                .cover(Observation.LEADER_CHANGE, 50);
    }
}

package dev.regente.sim.election;

import static dev.regente.sim.scenario.Assumption.ACCURATE_DETECTOR;
import static dev.regente.sim.scenario.Assumption.ALL_RULES;
import static dev.regente.sim.scenario.Assumption.ANSWERS_IN_TIME;
import static dev.regente.sim.scenario.Assumption.CLOCK_BOUND;
import static dev.regente.sim.scenario.Assumption.FIFO;
import static dev.regente.sim.scenario.Assumption.HONEST_DISK;
import static dev.regente.sim.scenario.Assumption.MAJORITY_OF_DISKS;
import static dev.regente.sim.scenario.Assumption.NO_DISK_LOSS;
import static dev.regente.sim.scenario.Assumption.NO_LOSS;
import static dev.regente.sim.scenario.Assumption.NO_MESSAGE_FAULTS;
import static dev.regente.sim.scenario.Assumption.NO_RESTART;
import static dev.regente.sim.scenario.Assumption.OWN_IDENTITY;
import static dev.regente.sim.scenario.Assumption.SYNCHRONY;

import dev.regente.election.protocol.SafetyLevel;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.PropertyType;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Lists the properties that the election library guarantees at each safety level, for the simulator to check. The
 * guarantees, called claims in the code, are a map from the name of each property to the assumptions under which the
 * property holds. They are explained in {@code docs/concepts/guarantees.md}.
 */
public final class ElectionGuarantees {
    private ElectionGuarantees() {}

    /**
     * Returns a copy of the given guarantees for a run that uses an
     * {@linkplain dev.regente.sim.scenario.Detector oracle}. In the copy, {@code one-leader-at-a-time} needs an
     * accurate oracle, but no longer needs assumptions about timing. This applies only to the level {@code classic}, at
     * which no majority confirms the leader.
     */
    static Map<String, Set<Assumption>> adaptToOracle(Map<String, Set<Assumption>> claims) {
        Map<String, Set<Assumption>> known = new TreeMap<>(claims);
        known.put(
                PropertyType.ONE_LEADER_AT_A_TIME.key(),
                EnumSet.of(NO_LOSS, FIFO, NO_RESTART, OWN_IDENTITY, ACCURATE_DETECTOR));
        return known;
    }

    /**
     * Returns a copy of the given guarantees for an election in which a lease store confirms the leader instead of
     * voters. In the copy, the guarantees also assume that no disk is lost, because only the store remembers the terms.
     * Properties about voters are left out.
     */
    static Map<String, Set<Assumption>> adaptToLeaseStore(Map<String, Set<Assumption>> claims) {
        Map<String, Set<Assumption>> known = new TreeMap<>();
        claims.forEach((property, assumptions) -> {
            Set<Assumption> all = EnumSet.of(NO_DISK_LOSS, OWN_IDENTITY);
            all.addAll(assumptions);
            known.put(property, all);
        });
        known.put(PropertyType.PAIRED_NOTICES.key(), Set.of());
        known.remove(PropertyType.ACKS_ONLY_GROW.key());
        known.remove(PropertyType.ONE_LEADER_ONCE_CONNECTED.key());
        return known;
    }

    /**
     * Returns a copy of the given guarantees with narrower excuses. Liveness needs only a majority of the
     * disks, and harmed messages excuse a missing leader only if no majority is free of them, which the run's judge decides.
     */
    static Map<String, Set<Assumption>> narrowExcuses(Map<String, Set<Assumption>> claims) {
        Map<String, Set<Assumption>> known = new TreeMap<>(claims);
        claims.forEach((property, assumptions) -> {
            if (assumptions.contains(NO_DISK_LOSS)) {
                Set<Assumption> fewer = EnumSet.copyOf(assumptions);
                fewer.remove(NO_DISK_LOSS);
                fewer.add(MAJORITY_OF_DISKS);
                if (property.equals(PropertyType.LEADER_WITHIN_BOUND.key())) {
                    fewer.remove(NO_MESSAGE_FAULTS);
                }
                known.put(property, fewer);
            }
        });
        return known;
    }

    /**
     * Returns the properties that the level {@code safety} guarantees, by name, each with the assumptions that it
     * needs.
     */
    public static Map<String, Set<Assumption>> forSafetyLevel(SafetyLevel safety) {
        Map<String, Set<Assumption>> claims = new TreeMap<>();
        claims.put(PropertyType.PAIRED_NOTICES.key(), Set.of());
        if (safety == SafetyLevel.CLASSIC) {
            Set<Assumption> crashStop = EnumSet.of(NO_LOSS, SYNCHRONY, FIFO, NO_RESTART, OWN_IDENTITY, CLOCK_BOUND);
            claims.put(PropertyType.AGREED_LEADER.key(), EnumSet.copyOf(crashStop));
            crashStop.add(ACCURATE_DETECTOR);
            claims.put(PropertyType.ONE_LEADER_AT_A_TIME.key(), crashStop);
            claims.put(
                    PropertyType.MESSAGES_ARE_BOUNDED.key(), listAssumptions(PropertyType.MESSAGES_ARE_BOUNDED, false));
            return claims;
        }
        boolean leased = safety == SafetyLevel.LEASED;
        for (PropertyType promise : PropertyType.promises()) {
            if (leased || promise != PropertyType.ONE_LEADER_AT_A_TIME) {
                claims.put(promise.key(), listAssumptions(promise, leased));
            }
        }
        return claims;
    }

    private static Set<Assumption> listAssumptions(PropertyType promise, boolean leased) {
        return switch (promise) {
            case PAIRED_NOTICES -> Set.of();
            case OWN_RECORD -> EnumSet.of(OWN_IDENTITY);
            case ONE_LEADER_PER_TERM, ACKS_ONLY_GROW, ENDED_LEAD_STAYS_ENDED ->
                EnumSet.of(HONEST_DISK, MAJORITY_OF_DISKS, ALL_RULES);
            case ONE_LEADER_AT_A_TIME -> EnumSet.of(HONEST_DISK, MAJORITY_OF_DISKS, ALL_RULES, CLOCK_BOUND);
            // Fencing tokens grow in the order in which leaders take office only as long as no two nodes lead at once.
            case TOKENS_ONLY_GROW ->
                listAssumptions(leased ? PropertyType.ONE_LEADER_AT_A_TIME : PropertyType.ONE_LEADER_PER_TERM, leased);
            case ROLE_IS_RESPECTED, VOTE_IS_DURABLE, ONE_VOTE_PER_TERM, LOST_DISK_IS_SILENT ->
                EnumSet.of(HONEST_DISK, MAJORITY_OF_DISKS, ALL_RULES, OWN_IDENTITY);
            case LEASE_IS_RESPECTED -> EnumSet.of(HONEST_DISK, MAJORITY_OF_DISKS, ALL_RULES, OWN_IDENTITY, CLOCK_BOUND);
            case NO_ENDLESS_WAIT, NEW_LAP_GOES_ON, ANSWERS_END -> EnumSet.of(ALL_RULES, OWN_IDENTITY);
            // After a long pause or delay, a node answers all the messages that have waited for it at once.
            case MESSAGES_ARE_BOUNDED -> EnumSet.of(ALL_RULES, OWN_IDENTITY, CLOCK_BOUND, SYNCHRONY);
            case ONE_LEADER_ONCE_CONNECTED -> EnumSet.of(ALL_RULES, NO_MESSAGE_FAULTS, CLOCK_BOUND);
            // The other promises are of liveness, and need all that L1 assumes.
            default ->
                EnumSet.of(
                        HONEST_DISK,
                        NO_DISK_LOSS,
                        ALL_RULES,
                        CLOCK_BOUND,
                        ANSWERS_IN_TIME,
                        NO_MESSAGE_FAULTS,
                        OWN_IDENTITY);
        };
    }
}

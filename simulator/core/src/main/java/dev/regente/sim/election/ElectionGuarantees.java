package dev.regente.sim.election;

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
                EnumSet.of(
                        Assumption.NO_LOSS,
                        Assumption.FIFO,
                        Assumption.NO_RESTART,
                        Assumption.OWN_IDENTITY,
                        Assumption.ACCURATE_DETECTOR));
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
            Set<Assumption> all = EnumSet.of(Assumption.NO_DISK_LOSS, Assumption.OWN_IDENTITY);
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
            if (assumptions.contains(Assumption.NO_DISK_LOSS)) {
                Set<Assumption> fewer = EnumSet.copyOf(assumptions);
                fewer.remove(Assumption.NO_DISK_LOSS);
                fewer.add(Assumption.MAJORITY_OF_DISKS);
                if (property.equals(PropertyType.LEADER_WITHIN_BOUND.key())) {
                    fewer.remove(Assumption.NO_MESSAGE_FAULTS);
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
            Set<Assumption> crashStop = EnumSet.of(
                    Assumption.NO_LOSS,
                    Assumption.SYNCHRONY,
                    Assumption.FIFO,
                    Assumption.NO_RESTART,
                    Assumption.OWN_IDENTITY,
                    Assumption.CLOCK_BOUND);
            claims.put("agreed-leader", EnumSet.copyOf(crashStop));
            crashStop.add(Assumption.ACCURATE_DETECTOR);
            claims.put(PropertyType.ONE_LEADER_AT_A_TIME.key(), crashStop);

            return claims;
        }
        Set<Assumption> safe = EnumSet.of(Assumption.HONEST_DISK, Assumption.MAJORITY_OF_DISKS, Assumption.ALL_RULES);
        claims.put(PropertyType.ONE_LEADER_PER_TERM.key(), safe);
        claims.put(PropertyType.TOKENS_ONLY_GROW.key(), safe);
        claims.put(PropertyType.ACKS_ONLY_GROW.key(), safe);
        claims.put(PropertyType.ENDED_LEAD_STAYS_ENDED.key(), safe);
        claims.put(PropertyType.OWN_RECORD.key(), EnumSet.of(Assumption.OWN_IDENTITY));
        if (safety == SafetyLevel.LEASED) {
            Set<Assumption> leased = EnumSet.of(
                    Assumption.HONEST_DISK, Assumption.MAJORITY_OF_DISKS, Assumption.ALL_RULES, Assumption.CLOCK_BOUND);
            claims.put(PropertyType.ONE_LEADER_AT_A_TIME.key(), leased);
            // Fencing tokens grow in the order in which leaders take office only as long as no two nodes lead at once.
            claims.put(PropertyType.TOKENS_ONLY_GROW.key(), leased);
        }
        claims.put(
                PropertyType.ONE_LEADER_ONCE_CONNECTED.key(),
                EnumSet.of(Assumption.ALL_RULES, Assumption.NO_MESSAGE_FAULTS, Assumption.CLOCK_BOUND));
        Set<Assumption> live = EnumSet.of(
                Assumption.HONEST_DISK,
                Assumption.NO_DISK_LOSS,
                Assumption.ALL_RULES,
                Assumption.CLOCK_BOUND,
                Assumption.ANSWERS_IN_TIME,
                Assumption.NO_MESSAGE_FAULTS,
                Assumption.OWN_IDENTITY);
        for (String property : new String[] {
            "agreed-leader",
            PropertyType.LEADER_WITHIN_BOUND.key(),
            PropertyType.NO_VOTES_WHEN_CUT_OFF.key(),
            PropertyType.TERMS_BOUNDED.key(),
            PropertyType.LEADER_CHANGES_BOUNDED.key(),
            PropertyType.FOLLOWED_WITHIN_BOUND.key(),
            PropertyType.UNDISTURBED_LEAD.key(),
            PropertyType.STABLE_LEADER.key(),
            PropertyType.WARNED_BEFORE_LOSS.key()
        }) {
            claims.put(property, live);
        }
        return claims;
    }
}

package dev.regente.sim.property;

import dev.regente.sim.core.Judge;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Proposition;
import java.util.Map;
import java.util.Set;

/**
 * Judges broken properties by the claims of the algorithm. A broken property fails the run if its assumptions hold, or
 * if the scenario names it under {@code always}; otherwise it is a finding. A problem that is no election property,
 * such as a kernel that throws, always fails the run.
 */
public record Claims(
        Map<String, Set<Assumption>> claims,
        Set<String> always,
        Assumptions assumptions,
        PropositionEvaluator propositions)
        implements Judge {

    @Override
    public String excuse(String property) {
        propositions.noteBroken(property);
        if (always.contains(property) || !Proposition.names().contains(property)) {
            return null;
        }
        Set<Assumption> assumed = claims.get(property);
        if (assumed == null) {
            return "not a failure; this algorithm or safety level does not guarantee the property";
        }
        String broken = assumptions.firstBroken(assumed);
        return broken == null ? null : "not a failure; outside the assumptions: " + broken;
    }
}

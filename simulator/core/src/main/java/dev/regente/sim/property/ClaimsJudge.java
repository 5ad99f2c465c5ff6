package dev.regente.sim.property;

import dev.regente.sim.core.Judge;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Proposition;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a violated property fails the run, based on what the algorithm guarantees (its claims). A violation
 * fails the run if the property's assumptions still hold, or if the scenario lists the property under {@code always};
 * otherwise the violation is only reported. Problems other than election properties, such as an exception in a kernel
 * (a protocol state machine), always fail the run.
 */
public record ClaimsJudge(
        Map<String, Set<Assumption>> claims,
        Set<String> always,
        Assumptions assumptions,
        PropositionEvaluator propositions)
        implements Judge {

    @Override
    public String excuse(String property) {
        propositions.recordViolation(property);
        if (always.contains(property) || !Proposition.names().contains(property)) {
            return null;
        }
        Set<Assumption> assumed = claims.get(property);
        if (assumed == null) {
            return "not a failure; this algorithm or safety level does not guarantee the property";
        }
        String broken = assumptions.describeFirstBroken(assumed);
        return broken == null ? null : "not a failure; outside the assumptions: " + broken;
    }
}

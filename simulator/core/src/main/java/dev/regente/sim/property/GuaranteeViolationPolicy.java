package dev.regente.sim.property;

import dev.regente.sim.core.Judge;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Proposition;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a violated property fails a simulated run, based on what the algorithm guarantees. A violation fails
 * the run if the algorithm guarantees the property and the run has kept the assumptions of that guarantee. It also
 * fails the run if the scenario requires the property to hold always. Other violations of election properties are only
 * reported. Problems that are not election properties, such as an exception in a node's protocol code, always fail the
 * run.
 *
 * @param claims the properties that the algorithm guarantees, by name, each with the assumptions that it needs
 * @param always the properties that the scenario lists under {@code always}
 * @param assumptions knows which assumptions the run has broken so far
 * @param propositions is told of every violation, so that conditions in the scenario can refer to it
 */
public record GuaranteeViolationPolicy(
        Map<String, Set<Assumption>> claims,
        Set<String> always,
        Assumptions assumptions,
        PropositionEvaluator propositions)
        implements Judge {

    @Override
    public String excuse(String property) {
        propositions.recordViolation(property);
        return findExcuse(property);
    }

    /** Returns the excuse that a violation of the property would have now, or null, and records no violation. */
    public String findExcuse(String property) {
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

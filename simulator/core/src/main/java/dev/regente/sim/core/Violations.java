package dev.regente.sim.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the properties that were violated in a simulated run. A violation normally fails the run. A violation that
 * is tolerated under the run's conditions is stored as a finding instead, and is only reported.
 */
final class Violations {
    private static final int MAX_FINDINGS = 100;

    private final List<Violation> all = new ArrayList<>();
    private final List<Violation> findings = new ArrayList<>();
    private final Set<String> foundProperties = new TreeSet<>();
    int limit = 1;
    Judge judge;

    /** Stores a violation, or stores it as a finding if {@code judge} gives a reason to tolerate it. */
    void add(Violation violation) {
        String excuse = judge == null ? null : judge.excuseViolation(violation);
        if (excuse == null) {
            all.add(violation);
        } else {
            String detail = violation.detail() + " (" + excuse + ")";
            addFinding(new Violation(violation.property(), violation.atNanos(), violation.node(), detail));
        }
    }

    /** Keeps the first finding of each property even beyond the limit, so that one that repeats hides no other. */
    void addFinding(Violation finding) {
        if (foundProperties.add(finding.property()) || findings.size() < MAX_FINDINGS) {
            findings.add(finding);
        }
    }

    /** Returns whether there are enough violations to end the run. */
    boolean shouldEndRun() {
        return all.size() >= limit;
    }

    /** Returns the violations that fail the run; findings are not included. */
    List<Violation> failingViolations() {
        return List.copyOf(all);
    }

    List<Violation> findings() {
        return List.copyOf(findings);
    }
}

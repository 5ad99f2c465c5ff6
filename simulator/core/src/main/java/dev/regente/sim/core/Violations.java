package dev.regente.sim.core;

import java.util.ArrayList;
import java.util.List;

/** The broken properties of a run: violations, which fail it, and findings, which are only reported. */
final class Violations {
    private static final int MAX_FINDINGS = 100;

    private final List<Violation> all = new ArrayList<>();
    private final List<Violation> findings = new ArrayList<>();
    int limit = 1;
    Judge judge;

    void add(Violation violation) {
        String excuse = judge == null ? null : judge.excuse(violation.property());
        if (excuse == null) {
            all.add(violation);
        } else {
            String detail = violation.detail() + " (" + excuse + ")";
            addFinding(new Violation(violation.property(), violation.atNanos(), violation.node(), detail));
        }
    }

    void addFinding(Violation finding) {
        if (findings.size() < MAX_FINDINGS) {
            findings.add(finding);
        }
    }

    /** Returns whether there are enough violations to end the run. */
    boolean shouldEndRun() {
        return all.size() >= limit;
    }

    List<Violation> all() {
        return List.copyOf(all);
    }

    List<Violation> findings() {
        return List.copyOf(findings);
    }
}

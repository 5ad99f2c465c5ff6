package dev.regente.sim.core;

/** Decides whether the violation of a checked property fails a simulated run or is only reported. */
@FunctionalInterface
public interface Judge {

    /**
     * Decides whether a violation of the given property is tolerated. A tolerated violation is still reported for
     * information, but does not fail the run. This method is called once for each violation.
     *
     * @return one line that explains why the violation is tolerated, or null if the violation fails the run
     */
    String excuse(String property);

    /** Decides like {@link #excuse(String)}, for a judge that also needs the node on which the violation was found. */
    default String excuseViolation(Violation violation) {
        return excuse(violation.property());
    }
}

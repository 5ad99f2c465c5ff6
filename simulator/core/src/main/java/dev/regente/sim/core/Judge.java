package dev.regente.sim.core;

/** Decides whether a broken property fails the run or is only reported. */
@FunctionalInterface
public interface Judge {

    /**
     * Returns one line that explains why a violation of this property does not fail the run, or null if it does fail
     * the run. A violation with such an explanation is reported as a finding. The method is called once for each
     * violation.
     */
    String excuse(String property);
}

package dev.regente.sim.core;

/** Decides whether the violation of a checked property fails a simulated run or is only reported. */
@FunctionalInterface
public interface Judge {

    /**
     * Returns one line that explains why a violation of the given property does not fail the run, or null if it does
     * fail the run. A violation with such an explanation is still reported, but only for information. The method is
     * called once for each violation.
     */
    String excuse(String property);
}

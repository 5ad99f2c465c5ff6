package dev.regente.sim.scenario;

/**
 * The event at which a run ends before {@code until}.
 *
 * @param when the property that ends the run by becoming true
 * @param nth how often it must become true
 */
public record Stop(Proposition when, int nth) {
    @Override
    public String toString() {
        return "stop when " + when;
    }
}

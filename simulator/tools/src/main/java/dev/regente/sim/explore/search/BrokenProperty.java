package dev.regente.sim.explore.search;

/** A violation that the model checker found: the name of the property, and a description of what went wrong. */
public record BrokenProperty(String property, String detail) {
    @Override
    public String toString() {
        return property + ": " + detail;
    }
}

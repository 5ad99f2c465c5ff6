package dev.regente.sim.scenario;

/** Thrown when a scenario refers to a data file but files cannot be read, as in a browser or inside a recorded run. */
final class DataFilesUnavailableException extends ScenarioException {
    DataFilesUnavailableException(ScenarioException withPosition) {
        super(withPosition.getMessage(), null);
    }
}

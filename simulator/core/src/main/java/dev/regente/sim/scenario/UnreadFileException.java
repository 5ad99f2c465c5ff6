package dev.regente.sim.scenario;

/** Thrown if a scenario names a file where none can be read, as in a browser or a recorded run. */
final class UnreadFileException extends ScenarioException {
    UnreadFileException(ScenarioException withPosition) {
        super(withPosition.getMessage(), null);
    }
}

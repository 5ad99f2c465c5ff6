package dev.regente.sim.playground;

import dev.regente.election.protocol.JsonLine;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.demo.HeartbeatSystem;
import dev.regente.sim.live.InteractiveRunSession;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.function.UnaryOperator;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * The entry point of the simulator when it runs in a browser, compiled to JavaScript. It creates the global object
 * {@code regenteEngine} with the functions {@code open}, {@code act}, {@code describe}, {@code fingerprint} and {@code
 * speed}, which the playground's web page calls. Each function takes a string and returns JSON. If it fails, it returns
 * {@code {"problem": ...}}.
 */
public final class BrowserEngine {
    private static final long HEARTBEAT_NANOS = 100_000_000;

    private BrowserEngine() {}

    /** A function that JavaScript calls. */
    @JSFunctor
    public interface JsFunction extends JSObject {
        /** Handles a request, usually JSON, and returns a JSON response. */
        String apply(String text);
    }

    /** Creates the global JavaScript object {@code regenteEngine}. */
    public static void main(String[] args) {
        InteractiveRunSession session = new InteractiveRunSession(
                null, (run, answer) -> toFileName(run.scenario().name()));
        exportFunctions(
                wrapErrorsAsJson(session::openRun),
                wrapErrorsAsJson(session::performAction),
                wrapErrorsAsJson(InteractiveRunSession::describe),
                wrapErrorsAsJson(BrowserEngine::computeFingerprint),
                wrapErrorsAsJson(BrowserEngine::measureSpeed));
    }

    @JSBody(
            params = {"open", "act", "describe", "fingerprint", "speed"},
            script = "globalThis.regenteEngine = {open: open, act: act, describe: describe, fingerprint: fingerprint,"
                    + " speed: speed};")
    private static native void exportFunctions(
            JsFunction open, JsFunction act, JsFunction describe, JsFunction fingerprint, JsFunction speed);

    /**
     * Converts a scenario's name to a file name, such as {@code my-scenario.run} for "My Scenario". It gives the same
     * result as {@code PlainText.fileName} in the JVM, but uses the browser's own string functions.
     */
    @JSBody(
            params = "name",
            script = "return (name.normalize('NFD').replace(/\\p{M}+/gu, '').toLowerCase().replace(/[^a-z0-9]+/g, '-')"
                    + ".replace(/^-|-$/g, '') || 'run') + '.run';")
    private static native String toFileName(String name);

    /** Runs the scenario to its end and returns the fingerprint as JSON. */
    private static String computeFingerprint(String yaml) {
        return new JsonLine()
                .with(
                        "fingerprint",
                        new ScenarioRun(ScenarioYaml.read("the scenario", yaml))
                                .run()
                                .fingerprint())
                .toString();
    }

    /**
     * Measures the speed of the simulator as {@code sim bench} does, by simulating heartbeats among the given number of
     * nodes for two seconds of real time. Returns JSON with the number of {@code events} and the elapsed {@code nanos}.
     */
    private static String measureSpeed(String nodes) {
        Conditions calm = Conditions.calm(Integer.parseInt(nodes));
        Program heartbeats = HeartbeatSystem.createProgram(calm.nodes().get(0), HEARTBEAT_NANOS);
        Simulation simulation = new Simulation(calm, heartbeats, Choices.unrecorded(1)).eventLimit(Long.MAX_VALUE);
        long start = System.nanoTime();
        long nanos = 0;
        while (nanos < 2_000_000_000L) {
            long end = simulation.events() + 50_000;
            while (simulation.events() < end && simulation.step(Long.MAX_VALUE)) {
                // Each call of step() executes one event.
            }
            nanos = System.nanoTime() - start;
        }
        return new JsonLine()
                .with("events", simulation.events())
                .with("nanos", nanos)
                .toString();
    }

    /**
     * Returns a function that calls {@code answer} and, if the input is invalid, returns {@code {"problem": ...}}
     * instead of throwing an exception.
     */
    private static JsFunction wrapErrorsAsJson(UnaryOperator<String> answer) {
        return text -> {
            try {
                return answer.apply(text);
            } catch (InteractiveRunSession.StaleVersionException e) {
                return new JsonLine()
                        .with("problem", e.getMessage())
                        .with("old", true)
                        .toString();
            } catch (IllegalArgumentException | ScenarioException | ArithmeticException e) {
                return new JsonLine()
                        .withWholeText("problem", String.valueOf(e.getMessage()))
                        .toString();
            }
        };
    }
}

package dev.regente.sim.playground;

import dev.regente.election.recording.JsonLine;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.demo.HeartbeatSystem;
import dev.regente.sim.live.RunSession;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.function.UnaryOperator;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * The simulator in a browser. Compiled to JavaScript, it creates the object {@code regenteEngine} with the functions
 * {@code open}, {@code act}, {@code describe}, {@code fingerprint} and {@code speed}. Each takes a text and returns
 * JSON, on errors {@code {"problem": ...}}.
 */
public final class BrowserEngine {
    private static final long HEARTBEAT = 100_000_000;

    private BrowserEngine() {}

    /** A function that JavaScript calls. */
    @JSFunctor
    public interface JsFunction extends JSObject {
        /** Handles a request, usually JSON, and returns a JSON response. */
        String to(String text);
    }

    /** Creates the JavaScript object. */
    public static void main(String[] args) {
        RunSession session =
                new RunSession(null, (run, answer) -> fileName(run.scenario().name()));
        export(
                catchingErrors(session::open),
                catchingErrors(session::act),
                catchingErrors(RunSession::describe),
                catchingErrors(BrowserEngine::fingerprint),
                catchingErrors(BrowserEngine::speed));
    }

    @JSBody(
            params = {"open", "act", "describe", "fingerprint", "speed"},
            script = "globalThis.regenteEngine = {open: open, act: act, describe: describe, fingerprint: fingerprint,"
                    + " speed: speed};")
    private static native void export(
            JsFunction open, JsFunction act, JsFunction describe, JsFunction fingerprint, JsFunction speed);

    /** Returns the same file name as {@code PlainText.fileName}, computed by the browser's own functions. */
    @JSBody(
            params = "name",
            script = "return (name.normalize('NFD').replace(/\\p{M}+/gu, '').toLowerCase().replace(/[^a-z0-9]+/g, '-')"
                    + ".replace(/^-|-$/g, '') || 'run') + '.run';")
    private static native String fileName(String name);

    /** Returns the fingerprint of a complete run of this scenario. */
    private static String fingerprint(String yaml) {
        return new JsonLine()
                .with(
                        "fingerprint",
                        new ScenarioRun(ScenarioYaml.read("the scenario", yaml))
                                .run()
                                .fingerprint())
                .toString();
    }

    /**
     * Simulates heartbeats of this many nodes for two seconds, as {@code sim bench} does, and returns the number of
     * {@code events} and the {@code nanos} that they took.
     */
    private static String speed(String nodes) {
        Conditions calm = Conditions.calm(Integer.parseInt(nodes));
        Program heartbeats = HeartbeatSystem.program(calm.nodes().get(0), HEARTBEAT);
        Simulation simulation = new Simulation(calm, heartbeats, Choices.unrecorded(1)).eventLimit(Long.MAX_VALUE);
        long start = System.nanoTime();
        long nanos = 0;
        while (nanos < 2_000_000_000L) {
            long end = simulation.events() + 50_000;
            while (simulation.events() < end && simulation.step(Long.MAX_VALUE)) {
                // each step is one event
            }
            nanos = System.nanoTime() - start;
        }
        return new JsonLine()
                .with("events", simulation.events())
                .with("nanos", nanos)
                .toString();
    }

    /** Returns a function that answers {@code {"problem": ...}} instead of throwing an exception. */
    private static JsFunction catchingErrors(UnaryOperator<String> answer) {
        return text -> {
            try {
                return answer.apply(text);
            } catch (RunSession.OldState e) {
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

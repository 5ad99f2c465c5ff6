package dev.regente.sim.view;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sim.files.BundledScenarios;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/**
 * The playground: one HTML file with the picture of a cluster, the viewer, the bundled scenarios and, for use without a
 * server, the compiled simulator.
 */
public final class PlaygroundPage {
    /** The element with the compiled simulator: every playground has it, and no other page. */
    static final String ENGINE_ELEMENT = "id=\"engine\"";

    private static final String ENGINE = "/dev/regente/sim/playground/engine.js";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> SCRIPTS = List.of(
            "words.js",
            "scenario-titles.js",
            "explained.js",
            "glossary.js",
            "trace.js",
            "state-names.js",
            "inspector.js",
            "story.js",
            "story-words.js",
            "stage.js",
            "playground-words.js",
            "playground-engine.js",
            "film.js",
            "countdowns.js",
            "thought-words.js",
            "thoughts.js",
            "bubbles.js",
            "playground-run.js",
            "expectation-words.js",
            "playground-captions.js",
            "playground-challenges.js",
            "playground-sharing.js",
            "timeline.js",
            "playground-setup.js",
            "playground-choices.js",
            "playground-actions.js",
            "playground-details.js",
            "playground-dialogs.js",
            "textbook-words.js",
            "textbook-exercise.js",
            "textbook.js",
            "playground.js");

    private PlaygroundPage() {}

    /**
     * Returns the page that works without a server.
     *
     * @param head more elements for its head, as HTML
     * @throws IllegalArgumentException if the simulator for browsers is not on the class path; the message says how to
     *     build it
     */
    public static String offline(String head) throws IOException {
        try (InputStream script = PlaygroundPage.class.getResourceAsStream(ENGINE)) {
            if (script == null) {
                throw new IllegalArgumentException("the simulator for browsers is not built: run mvn -DskipTests -pl"
                        + " simulator/playground -am package");
            }
            return render("Playground", head, "", packed(script));
        }
    }

    private static String packed(String text) throws IOException {
        return packed(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static String packed(InputStream script) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            script.transferTo(out);
        }
        return ViewerPage.base64(packed);
    }

    /** Returns the page for {@link LiveServer}, which runs the simulation. */
    static String served(String title, String token) throws IOException {
        return render(title, "", token, "");
    }

    private static String render(String title, String head, String token, String engine) throws IOException {
        ObjectNode scenarios = JSON.createObjectNode();
        BundledScenarios.names()
                .forEach(name -> scenarios.put(name, BundledScenarios.find(name).orElseThrow()));
        return ViewerPage.fill(
                ViewerPage.resource("playground.html"),
                List.of("@TITLE@", "@HEAD@", "@STYLE@", "@TOKEN@", "@SCENARIOS@", "@VIEWER@", "@ENGINE@", "@SCRIPT@"),
                List.of(
                        ViewerPage.escape(title),
                        head,
                        ViewerPage.resource("playground.css") + ViewerPage.resource("textbook.css"),
                        ViewerPage.escape(token),
                        packed(scenarios.toString()),
                        packed(ViewerPage.frame()),
                        engine,
                        SCRIPTS.stream().map(ViewerPage::script).collect(Collectors.joining("\n"))));
    }
}

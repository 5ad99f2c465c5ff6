package dev.regente.sim.view;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sim.files.BundledScenarios;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Renders the playground, the interactive browser version of the simulator, as a single HTML file. The file contains
 * the animated cluster, the trace viewer, the bundled scenarios and, for use without a server, the simulator compiled
 * to JavaScript.
 */
public final class PlaygroundPage {
    /**
     * Identifies the HTML element that holds the compiled simulator. A file that contains this text is recognized as a
     * playground page.
     */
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
            "ranks.js",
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
            "playground-history.js",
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

    /** The page is written once and downloaded often, so it is worth the slowest level of compression. */
    private static final class TightGzipStream extends GZIPOutputStream {
        TightGzipStream(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }

    private PlaygroundPage() {}

    /**
     * Returns the HTML of a playground that works without a server, because it contains the compiled simulator.
     *
     * @param head additional HTML for the page's {@code head} element
     * @throws IllegalArgumentException if the simulator for browsers is not on the class path; the message says how to
     *     build it
     */
    public static String renderOffline(String head) throws IOException {
        try (InputStream script = PlaygroundPage.class.getResourceAsStream(ENGINE)) {
            if (script == null) {
                throw new IllegalArgumentException("the simulator for browsers is not built: run mvn -DskipTests -pl"
                        + " simulator/playground -am package");
            }
            return render("Playground", head, "", gzipAndEncode(script));
        }
    }

    private static String gzipAndEncode(String text) throws IOException {
        return gzipAndEncode(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static String gzipAndEncode(InputStream script) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new TightGzipStream(packed)) {
            script.transferTo(out);
        }
        return ViewerPage.encodeBase64(packed);
    }

    /**
     * Returns the page that {@link LiveServer} serves. It omits the compiled simulator, because the server runs the
     * simulation.
     */
    static String renderForServer(String title, String token) throws IOException {
        return render(title, "", token, "");
    }

    private static String render(String title, String head, String token, String engine) throws IOException {
        ObjectNode scenarios = JSON.createObjectNode();
        BundledScenarios.names()
                .forEach(name -> scenarios.put(name, BundledScenarios.find(name).orElseThrow()));
        return ViewerPage.fillTemplate(
                ViewerPage.readResource("playground.html"),
                List.of("@TITLE@", "@HEAD@", "@STYLE@", "@TOKEN@", "@SCENARIOS@", "@VIEWER@", "@ENGINE@", "@SCRIPT@"),
                List.of(
                        ViewerPage.escapeHtml(title),
                        head,
                        ViewerPage.readMinifiedStyle("playground.css") + ViewerPage.readMinifiedStyle("textbook.css"),
                        ViewerPage.escapeHtml(token),
                        gzipAndEncode(scenarios.toString()),
                        gzipAndEncode(ViewerPage.renderWithoutTrace()),
                        engine,
                        SCRIPTS.stream().map(ViewerPage::readMinifiedScript).collect(Collectors.joining("\n"))));
    }
}

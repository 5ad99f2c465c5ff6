package dev.regente.sim.view;

import dev.regente.sim.files.Resources;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPOutputStream;

/**
 * Builds an HTML page that displays a trace. Write the trace to {@link #traceWriter}, and then call {@link #write}.
 *
 * <p>The page contains its style, its scripts and the trace, so it needs no network and can be mailed. The trace is
 * compressed and base64-encoded, so it contains no HTML special characters and cannot inject markup.
 */
public final class ViewerPage implements AutoCloseable {
    private static final List<String> SCRIPTS = List.of(
            "words.js",
            "scenario-titles.js",
            "explained.js",
            "glossary.js",
            "trace.js",
            "ranks.js",
            "story.js",
            "real-story.js",
            "story-words.js",
            "expectation-words.js",
            "stage.js",
            "film.js",
            "countdowns.js",
            "timeline.js",
            "layout.js",
            "marks.js",
            "overview.js",
            "picture.js",
            "state-names.js",
            "inspector.js",
            "story-player.js",
            "legend.js",
            "controls.js",
            "probe.js",
            "viewer.js");
    /** An embedded viewer shows only the events of a simulated run, so it needs none of these. */
    private static final Set<String> STORY_SCRIPTS =
            Set.of("real-story.js", "film.js", "countdowns.js", "timeline.js", "story-player.js");

    private static final int LINE = 960;
    private static final String TRACE = "@TRACE@";

    /** Each failed property test writes a page, and minifying would take half of the time. */
    private static final Map<String, String> MINIFIED = new ConcurrentHashMap<>();

    private final ByteArrayOutputStream packed = new ByteArrayOutputStream(1 << 16);
    private final Writer lines;

    /** Creates a page with an empty trace. */
    public ViewerPage() throws IOException {
        lines = new BufferedWriter(
                new OutputStreamWriter(new GZIPOutputStream(packed, 1 << 14), StandardCharsets.UTF_8));
    }

    /** Returns the writer for the lines of the trace. */
    public Writer traceWriter() {
        return lines;
    }

    /**
     * Writes the HTML page to {@code out}. Call it only after the whole trace has been written to {@link #traceWriter}.
     */
    public void write(String title, Writer out) throws IOException {
        lines.close();
        // The trace is written by itself, because copies of a long one would take hundreds of megabytes.
        String page = render(title, SCRIPTS, TRACE);
        int at = page.lastIndexOf(TRACE);
        out.write(page.substring(0, at));
        out.write(encodeBase64(packed));
        out.write(page.substring(at + TRACE.length()));
    }

    /** Encodes {@code content} as base64, split into lines that are short enough for text editors. */
    static String encodeBase64(ByteArrayOutputStream content) {
        return Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(content.toByteArray());
    }

    /** Returns the viewer without a trace, for embedding in another page that supplies the trace. */
    static String renderWithoutTrace() {
        return render(
                "",
                SCRIPTS.stream().filter(name -> !STORY_SCRIPTS.contains(name)).toList(),
                "");
    }

    private static String render(String title, List<String> names, String trace) {
        StringBuilder scripts = new StringBuilder();
        names.forEach(name -> scripts.append(readMinifiedScript(name)).append('\n'));
        String html = readResource("viewer.html");
        // The trace comes last, so that it is never searched for placeholders.
        return fillTemplate(
                html,
                List.of("@TITLE@", "@STYLE@", "@SCRIPT@", TRACE),
                List.of(escapeHtml(title), readResource("viewer.css"), scripts.toString(), trace));
    }

    /**
     * Replaces each placeholder once by the text at the same index. The placeholders must be listed in the order in
     * which they occur in the template.
     */
    static String fillTemplate(String template, List<String> placeholders, List<String> texts) {
        StringBuilder out = new StringBuilder();
        int from = 0;
        for (int i = 0; i < placeholders.size(); i++) {
            int at = template.indexOf(placeholders.get(i), from);
            if (at < 0) {
                throw new IllegalStateException("the page template has no placeholder " + placeholders.get(i));
            }
            out.append(template, from, at).append(texts.get(i));
            from = at + placeholders.get(i).length();
        }
        return out.append(template, from, template.length()).toString();
    }

    /** Escapes text for HTML. */
    static String escapeHtml(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    static String readResource(String name) {
        return Resources.readText(ViewerPage.class, name);
    }

    /** Reads a style sheet, and removes its indentation and the comments that fill a line. */
    static String readMinifiedStyle(String name) {
        return readResource(name).replaceAll("(?m)^/\\*[^*]*\\*/\\R|^ +", "");
    }

    /**
     * Reads a script, and removes its indentation, empty lines and comments. That makes it about a seventh smaller. Two
     * slashes between spaces always begin a comment, so no string of a script may contain them.
     */
    static String readMinifiedScript(String name) {
        return MINIFIED.computeIfAbsent(
                name,
                script -> readResource(script)
                        .replaceAll("(?ms)^ */\\*\\*.*?\\*/$", "")
                        .replaceAll(" // .*", "")
                        .replaceAll("(?m)^\\s+", ""));
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}

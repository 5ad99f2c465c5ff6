package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.page.Browser;
import dev.regente.sim.cli.SimCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Opens the viewer's list of events in a fresh browser session for each test. */
@Tag("browser")
abstract class ViewerFixture {
    static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path folder;

    Browser browser;

    @BeforeEach
    void visit() {
        browser = Browser.startFreshSession("en");
        browser.resizeWindow(1600, 950);
    }

    /** Opens a page and waits until its trace is loaded. */
    void show(String url) {
        browser.open(url);
        browser.await("!!window.regente && (window.regente.ready || !!window.regente.failed)");
        assertThat(browser.evaluate("window.regente.failed || null"))
                .as("what the page says has failed")
                .isNull();
        browser.evaluate("regente.view('events')");
    }

    /** Opens the page of a run, and returns the lines of its trace. A scenario runs only once. */
    List<JsonNode> open(String scenario) throws IOException {
        String name = Path.of(scenario).getFileName().toString();
        Path html = folder.resolve(name + ".html");
        Path trace = folder.resolve(name + ".jsonl");
        if (!Files.exists(html)) {
            int status = SimCommand.createCommandLine()
                    .execute(
                            "run",
                            scenario,
                            "--html",
                            html.toString(),
                            "--trace",
                            trace.toString(),
                            "--failures",
                            folder.resolve("failures").toString());
            assertThat(status).isLessThan(2);
        }
        show(html.toUri().toString());
        List<JsonNode> lines = new ArrayList<>();
        for (String line : Files.readAllLines(trace)) {
            lines.add(JSON.readTree(line));
        }
        return lines;
    }

    static List<JsonNode> events(List<JsonNode> lines) {
        return lines.stream().filter(line -> line.has("kind")).toList();
    }
}

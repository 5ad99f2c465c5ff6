package dev.regente.cli.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.examples.atm.AtmServerCommand;
import dev.regente.examples.clinic.ClinicServerCommand;
import dev.regente.examples.mail.MailServerCommand;
import dev.regente.page.Browser;
import dev.regente.sim.cli.SimCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows traces of the demonstrations of the three example servers in the viewer. Runs only with
 * {@code -Dregente.long=true} or {@code -Dregente.pictures=DIR}, which also takes the pictures of
 * {@code docs/course}. Tests of the examples check the demonstrations themselves.
 */
@EnabledIf("wanted")
@Tag("browser")
class ExamplesTraceIT {
    /** The time before the change of coordinator that the picture shows, in nanoseconds. */
    private static final long BEFORE = 5_000_000_000L;

    @TempDir
    static Path folder;

    static boolean wanted() {
        return Boolean.getBoolean("regente.long") || System.getProperty("regente.pictures") != null;
    }

    static Stream<Arguments> lessons() {
        return Stream.of(
                arguments("atm", AtmServerCommand.class, 2),
                arguments("mail", MailServerCommand.class, 2),
                arguments("clinic", ClinicServerCommand.class, 3));
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void demonstrationIsShownInViewer(String name, Class<?> command, int leads) throws Exception {
        runDemo(command, folder.resolve(name + ".jsonl"));
        Path merged = folder.resolve(name + "-all.jsonl");
        Path html = folder.resolve(name + ".html");
        List<String> view = new ArrayList<>(List.of("view", "--html", html.toString(), "--trace", merged.toString()));
        for (int node = 1; node <= 3; node++) {
            view.add(folder.resolve(name + "-" + node + ".jsonl").toString());
        }
        assertThat(SimCommand.createCommandLine().execute(view.toArray(String[]::new)))
                .isZero();
        List<JsonNode> events = events(merged);
        List<Integer> elected = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).path("notices").toString().contains("\"Elected[")) {
                elected.add(i);
            }
        }
        assertThat(elected).hasSizeGreaterThanOrEqualTo(leads);

        Browser browser = Browser.startFreshSession("en");
        browser.resizeWindow(1600, 950);
        browser.open(html.toUri() + "?lang=en"); // files share the stored language
        browser.await("!!window.regente && window.regente.ready");
        browser.evaluate("regente.view('events')");
        assertThat(browser.evaluateLong("regente.size")).isEqualTo(events.size());
        assertThat(browser.evaluateLong("regente.elections().length")).isEqualTo(elected.size());
        assertThat(browser.evaluateLong("regente.violations().length")).isZero();
        int change = changeOfCoordinator(events, elected);
        browser.evaluate("regente.select(" + change + ")");
        assertThat(browser.readText("#event")).contains("n" + node(events, change), "leads with token");
        int from = first(events, events.get(change).get("at").asLong() - BEFORE);
        browser.pressKeys("a"); // order by time, which shows how long there was no leader
        browser.evaluate("regente.zoomTo(" + (events.size() - 1 - from) + ", " + from + ")");
        browser.pressKeys("-"); // leaves a margin after the last event
        browser.evaluate("document.getElementById('state').style.display = 'none'"); // the course needs no fields
        browser.saveScreenshot("example-" + name);
        browser.pressKeys("l");
        browser.await("document.documentElement.lang === 'pt-BR'");
        browser.saveScreenshot("example-" + name + ".pt-BR");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** The first event in which another node than before is elected. */
    private static int changeOfCoordinator(List<JsonNode> events, List<Integer> elected) {
        for (int i = 1; i < elected.size(); i++) {
            if (node(events, elected.get(i)) != node(events, elected.get(i - 1))) {
                return elected.get(i);
            }
        }
        throw new AssertionError("the coordinator never changed");
    }

    private static int node(List<JsonNode> events, int event) {
        return events.get(event).get("node").asInt();
    }

    private static void runDemo(Class<?> command, Path trace) throws IOException, InterruptedException {
        Path output = trace.resolveSibling("told.txt");
        Process demo = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dstdout.encoding=UTF-8",
                        "-cp",
                        System.getProperty("java.class.path"),
                        command.getName(),
                        "--demo",
                        "--lease",
                        "2s", // so that a busy machine causes no other change of coordinator
                        "--trace",
                        trace.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(demo.waitFor(3, TimeUnit.MINUTES)).isTrue();
            assertThat(demo.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            demo.destroyForcibly();
        }
    }

    private static List<JsonNode> events(Path trace) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<JsonNode> events = new ArrayList<>();
        for (String line : Files.readAllLines(trace)) {
            JsonNode event = json.readTree(line);
            if (event.has("kind")) {
                events.add(event);
            }
        }
        return events;
    }

    /** The number of the first event not before a moment; the last one if there is none. */
    private static int first(List<JsonNode> events, long at) {
        int i = 0;
        while (i < events.size() - 1 && events.get(i).get("at").asLong() < at) {
            i++;
        }
        return i;
    }
}

package dev.regente.cli.sim;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.labs.LabCommand;
import dev.regente.page.Browser;
import dev.regente.sim.cli.SimCommand;
import dev.regente.sim.view.TraceFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs a right and a wrong Bully as real processes, and compares each caption of their page with the traces. */
@Tag("browser")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java cannot send Ctrl-C there")
class LabStoryIT {
    private final Map<Integer, Process> nodes = new TreeMap<>();
    private List<? extends JsonNode> events;

    @TempDir
    Path folder;

    /** Runs {@code regente lab}. */
    static final class Launcher {
        private Launcher() {}

        public static void main(String[] arguments) {
            System.exit(new CommandLine(new LabCommand()).execute(arguments));
        }
    }

    @AfterEach
    void killAll() throws InterruptedException {
        for (Process node : nodes.values()) {
            node.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyCaptionIsTrueToTheTraces(boolean givesWay) throws Exception {
        runNodes(givesWay);
        Path page = folder.resolve("run.html");
        Path merged = folder.resolve("run.jsonl");
        assertThat(SimCommand.createCommandLine()
                        .execute("view", trace(1), trace(2), trace(3), "--html=" + page, "--trace=" + merged))
                .isZero();
        events = TraceFile.read(merged).events();
        Browser browser = Browser.startFreshSession("en");
        browser.reduceMotion(true);
        browser.open(page.toUri().toString());
        browser.await("!!window.regente && regente.ready");
        JsonNode story = new ObjectMapper().readTree((String) browser.evaluate("JSON.stringify(regente.story())"));
        story.forEach(this::checkCaption);
        assertThat(listNodes(story, "start|up")).containsExactly(1, 2, 3);
        assertThat(listNodes(story, "down")).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(listNodes(story, "two-leaders")).contains(1, 2, 3);
        assertThat(listNodes(story, "retires").containsAll(List.of(1, 2))).isEqualTo(givesWay);

        long lost = 0;
        for (int id : nodes.keySet()) {
            for (JsonNode event : TraceFile.read(Path.of(trace(id))).events()) {
                lost += event.path("sent").size() - (event.has("message") ? 1 : 0);
            }
        }
        assertThat(browser.evaluateLong("regente.player.film.flights.filter(each => each.lost).length"))
                .isPositive()
                .isEqualTo(lost);
        browser.click("#chapters li:last-child button");
        browser.awaitFrame();
        assertThat(browser.evaluateLong("regente.player.film.underWay(regente.player.time).length"))
                .isZero();
        browser.saveScreenshot("lab-end-" + givesWay);
        browser.evaluate("regente.view('events')");
        browser.awaitFrame();
        browser.saveScreenshot("lab-events-" + givesWay);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    private void checkCaption(JsonNode caption) {
        int index = caption.path("index").asInt();
        String text = caption.path("text").asText();
        String why = caption.path("why").asText();
        List<Integer> named = findNumbers(text, "^Nodes? ([^:]*)");
        List<Integer> leaders = findNodes(index, "role", "leader");
        assertThat(caption.path("at").asLong())
                .isEqualTo(events.get(index).path("at").asLong());
        switch (caption.path("kind").asText()) {
            case "start", "up", "silent" ->
                assertThat(findNodes(index, "role", "seeking")).as(text).containsAll(named);
            case "leads" -> assertThat(leaders).as(text).isEqualTo(named);
            case "retires" -> assertThat(leaders).as(text).doesNotContainAnyElementsOf(named);
            case "two-leaders" -> {
                assertThat(leaders).as(text).containsAll(named).hasSize(text.contains("two leaders") ? 2 : 3);
                int end = index;
                while (findNodes(end, "role", "leader").size() >= leaders.size()) {
                    end++;
                }
                double seconds = (events.get(end).path("at").asLong()
                                - caption.path("at").asLong())
                        / 1e9;
                double told = Double.parseDouble(why.replaceAll("That lasts (.*) s\\.", "$1"));
                assertThat(Math.abs(told - seconds)).as(why).isLessThan(seconds < 1 ? 0.0011 : 0.051);
            }
            case "down" -> {
                assertThat(findNodes(index, "role", "down")).as(text).containsAll(named);
                if (named.size() == 1 && why.startsWith("Until now")) {
                    List<Integer> before = findNodes(index - 1, "role", "leader");
                    assertThat(findNumbers(why, "Until now (.*?) led")).isEqualTo(before);
                    assertThat(findNumbers(why, "led, and (.*) followed"))
                            .isSubsetOf(
                                    findNodes(index - 1, "leader", before.get(0).toString()));
                }
            }
            case "lost" ->
                assertThat(events.get(index).findValuesAsText("fate")).contains("unmatched");
            default -> assertThat(text + why).isEqualTo("All traced nodes have stopped");
        }
    }

    /** Returns the nodes whose last change of role, up to an event, has this value in a field. */
    private List<Integer> findNodes(int index, String field, String value) {
        Map<Integer, String> values = new TreeMap<>();
        events.subList(0, index + 1).stream()
                .filter(event -> event.has("role"))
                .forEach(event ->
                        values.put(event.path("node").asInt(), event.path(field).asText()));
        return values.keySet().stream()
                .filter(id -> values.get(id).equals(value))
                .toList();
    }

    private static List<Integer> findNumbers(String text, String pattern) {
        Matcher part = Pattern.compile(pattern).matcher(text);
        return Pattern.compile("\\d+")
                .matcher(part.find() ? part.group(1) : "")
                .results()
                .map(number -> Integer.valueOf(number.group()))
                .toList();
    }

    private static List<Integer> listNodes(JsonNode story, String kinds) {
        List<Integer> found = new ArrayList<>();
        for (JsonNode caption : story) {
            if (caption.path("kind").asText().matches(kinds)) {
                caption.path("nodes").forEach(node -> found.add(node.asInt()));
            }
        }
        return found;
    }

    private void runNodes(boolean givesWay) throws Exception {
        Path project = folder.resolve("project");
        assertThat(new CommandLine(new LabCommand()).execute("new", "bully", project.toString()))
                .isZero();
        // The leader also announces itself on each new connection, so that a slow start loses no announcement.
        String solution = Files.readString(Path.of(
                        System.getProperty("regente.home"), "simulator/labs/src/test/resources/bully/Bully.java"))
                .replace("private void win", """
                    public void linkUp(NodeId peer, Host<Message> current) {
                        if (self.equals(leader())) host.send(peer, new Coordinator());
                    }
                    private void win""");
        Files.writeString(
                project.resolve("src/main/java/Bully.java"),
                givesWay ? solution : solution.replace("follow(from);", ""));
        String peers = LoopbackPorts.peers(3);
        for (int id = 1; id <= 3; id++) {
            ProcessBuilder command = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Launcher.class.getName(),
                    "node",
                    project.toString(),
                    "--id=" + id,
                    "--peers=" + peers,
                    "--trace=" + trace(id),
                    "--messages",
                    "--lang=en");
            nodes.put(
                    id,
                    command.redirectErrorStream(true)
                            .redirectOutput(folder.resolve(id + ".log").toFile())
                            .start());
            awaitOutput(id, "LEADS");
            for (int lower = 1; lower < id; lower++) {
                awaitOutput(lower, givesWay ? "follows node " + id : id + " -> " + lower + " Coordinator");
            }
        }
        for (int id = 3; id >= 1; id--) {
            awaitOutput(id, givesWay && id < 3 ? "node " + (id + 1) + " is disconnected" : "LEADS");
            if (givesWay && id == 2) {
                awaitOutput(2, "follows node 3.*LEADS");
            }
            nodes.get(id).destroy();
            nodes.get(id).waitFor();
        }
    }

    private void awaitOutput(int id, String pattern) throws Exception {
        await(pattern + " from node " + id, () -> {
            try {
                String said = Files.readString(folder.resolve(id + ".log"));
                assertThat(nodes.get(id).isAlive()).as(said).isTrue();
                return said.matches("(?s).*" + pattern + ".*");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private String trace(int id) {
        return folder.resolve(id + ".jsonl").toString();
    }
}

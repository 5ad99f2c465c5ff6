package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.Election;
import dev.regente.election.observe.TraceLog;
import dev.regente.sim.cli.SimCommand;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The page shows what the trace contains, also for a run of more than 100,000 events. */
class ViewerIT extends ViewerFixture {
    private static final String LARGE = """
            name: a hundred thousand events
            seed: 5
            until: 1100s
            cluster: { algorithm: bully, safety: classic, nodes: 9 }
            network: { latency: { uniform: [1ms, 5ms] }, loss: 1%, duplicate: 0.1% }
            faults:
              - { every: { exponential: 9s }, pick: { crash-restart: 3, isolate-one: 2, pause-one: 1, crash-leader: 2 }, until: 1090s }
            """;

    @Test
    void seedIsShownWithAllItsDigits() throws IOException {
        open(Files.writeString(folder.resolve("seed.yaml"), "{ seed: 9007199254740993, until: 1s }")
                .toString());
        assertThat(browser.evaluate("document.body.innerText.includes('seed 9007199254740993')"))
                .isEqualTo(true);
    }

    @Test
    void hundredThousandEventsAreShownCorrectlyAndScrollSmoothly() throws IOException {
        Path scenario = Files.writeString(folder.resolve("large.yaml"), LARGE);
        List<JsonNode> events = events(open(scenario.toString()));
        assertThat(events).hasSizeGreaterThan(100_000);
        assertThat(browser.evaluateLong("regente.size")).isEqualTo(events.size());
        assertThat(browser.evaluateLong("regente.messages().sent - regente.messages().arrived"))
                .as("lost messages")
                .isGreaterThan(500);
        long elections = events.stream()
                .filter(event -> event.path("notices").toString().contains("\"Elected["))
                .count();
        assertThat(browser.evaluateLong("regente.elections().length")).isEqualTo(elections);
        for (int i : List.of(0, 777, 50_000, events.size() - 1)) {
            assertThat(JSON.readTree(JSON.writeValueAsString(browser.evaluate("regente.event(" + i + ")"))))
                    .isEqualTo(events.get(i).<ObjectNode>deepCopy().without("vector"));
            if (events.get(i).has("vector")) {
                assertThat(JSON.valueToTree(browser.evaluate("regente.vector(" + i + ")"))
                                .toString())
                        .isEqualTo(events.get(i).get("vector").toString());
            }
        }
        assertThat(browser.evaluate("regente.state(3, 50000).election")).isEqualTo(stateOf(events, 3, 50_000));
        for (int inSight : List.of(60, 3_000, 100_000)) {
            browser.evaluate("regente.zoomTo(" + inSight + ", " + (inSight < 100_000 ? 20_000 : 0) + ")");
            @SuppressWarnings("unchecked")
            Map<String, Object> frames = (Map<String, Object>) browser.evaluate("regente.scroll(30, 21)");
            List<Double> drawing = sorted(frames.get("drawing"));
            List<Double> between = sorted(frames.get("between"));
            System.out.printf(
                    "%d events in sight: drawing median %.1f ms, 95%% %.1f ms; between frames median %.1f ms, 95%%"
                            + " %.1f ms%n",
                    inSight,
                    quantile(drawing, 0.5),
                    quantile(drawing, 0.95),
                    quantile(between, 0.5),
                    quantile(between, 0.95));
            assertFrameTime(quantile(drawing, 0.5), 150);
            browser.saveScreenshot("large-" + inSight);
        }
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** Checked only in the long form of the tests, because it holds only on an idle machine. */
    private static void assertFrameTime(double medianMillis, int most) {
        if (Boolean.getBoolean("regente.long")) {
            assertThat(medianMillis).as("ms to draw a frame").isLessThan(most);
        }
    }

    private static List<Double> sorted(Object numbers) {
        return ((List<?>) numbers)
                .stream().map(each -> ((Number) each).doubleValue()).sorted().toList();
    }

    private static double quantile(List<Double> sorted, double share) {
        return sorted.get((int) (share * (sorted.size() - 1)));
    }

    /** Returns a node's state after these events of the trace. */
    private static Map<String, String> stateOf(List<JsonNode> events, int node, int last) {
        Map<String, String> state = new TreeMap<>();
        for (JsonNode event : events.subList(0, last + 1)) {
            if (event.path("node").asInt() == node) {
                if (event.has("state")) {
                    state.clear();
                }
                for (String field : List.of("state", "change")) {
                    event.path(field).properties().forEach(each -> {
                        if (each.getValue().isNull()) {
                            state.remove(each.getKey());
                        } else {
                            state.put(each.getKey(), each.getValue().asText());
                        }
                    });
                }
            }
        }
        return state;
    }

    @Test
    void counterexampleOfTheExplorerIsShownStepByStep() throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("forgotten.yaml"),
                "name: forgotten\ncluster: { algorithm: bully, safety: leased, nodes: 3 }\n");
        Path html = folder.resolve("explored.html");
        Path trace = folder.resolve("explored.jsonl");
        int status = SimCommand.createCommandLine()
                .execute(("explore|" + scenario + "|--strategy|uniform|--terms|3|--ticks|3|--asks|2|--slow-disk|0"
                                + "|--network|multiset|--losses|3|--without|ended-lead-stays-ended|--depth|80|--html|"
                                + html + "|--trace|" + trace + "|--failures|" + folder.resolve("explored"))
                        .split("\\|"));
        assertThat(status).isEqualTo(1);
        List<JsonNode> lines = new ArrayList<>();
        for (String line : Files.readAllLines(trace)) {
            lines.add(JSON.readTree(line));
        }
        List<JsonNode> events = events(lines);
        show(html.toUri().toString());
        assertThat(browser.evaluateLong("regente.size")).isEqualTo(events.size());
        assertThat(browser.evaluateLong("regente.selected"))
                .as("it opens at the violation, the last step")
                .isEqualTo(events.size() - 1);
        assertThat(browser.readText("#event")).contains("tokens-only-grow", "step " + (events.size() - 3));
        assertThat(browser.readText("#state")).contains("leader.").doesNotContain("tenure");
        assertThat(browser.readText("header")).contains("steps of an exploration: " + (events.size() - 3));
        long arrived = events.stream()
                .filter(event -> event.path("kind").asText().equals("received"))
                .count();
        assertThat(browser.evaluateLong("regente.messages().arrived")).isEqualTo(arrived);
        for (int i : List.of(0, 3, events.size() - 1)) {
            assertThat(browser.evaluate(
                            "regente.state(" + events.get(i).path("node").asInt(3) + ", " + i + ").kernel"))
                    .isEqualTo(stateOf(events, events.get(i).path("node").asInt(3), i));
        }
        browser.pressKeys("l");
        assertThat(browser.readText("#event")).contains("passo " + (events.size() - 3));
        browser.pressKeys("l");
        browser.saveScreenshot("explored");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void traceOfARealNodeIsShown() throws Exception {
        Path trace = folder.resolve("real.jsonl");
        CountDownLatch elected = new CountDownLatch(1);
        try (TraceLog log = TraceLog.open(trace, 1_000_000, 1);
                Election node = Election.builder("orders")
                        .node(1)
                        .peers("1=127.0.0.1:0")
                        .volatileData()
                        .timeout(Duration.ofMinutes(5)) // no stall ends its leadership
                        .trace(log)
                        .onElected(lead -> elected.countDown())
                        .build()
                        .start()) {
            elected.await();
            assertThat(node.isLeader()).isTrue();
        }
        Path html = folder.resolve("real.html");
        assertThat(SimCommand.createCommandLine().execute("view", trace.toString(), "--html", html.toString()))
                .isZero();
        show(html.toUri().toString());
        assertThat(browser.evaluate("regente.story().map(caption => caption.text)"))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .contains("Node 1 leads");
        assertThat(browser.evaluateLong("regente.elections().length")).isEqualTo(1);
        browser.pressKeys("e");
        assertThat(browser.readText("#event")).contains("n1", "leads with token");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void explanationsAreTranslated() throws IOException {
        open("rough-weather");
        assertThat(browser.evaluate("regente.unexplained()")).isEqualTo(List.of());
        browser.pressKeys("x");
        String english = browser.readText("#event .why");
        browser.pressKeys("l");
        String portuguese = browser.readText("#event .why");
        browser.pressKeys("l");
        assertThat(Set.of(english, portuguese)).hasSize(2);
        browser.saveScreenshot("rough");
    }

    @Test
    void phoneShowsThePictureInFullWidthAndThePanelBelow() throws IOException {
        browser.emulatePhone();
        open("a-partition-makes-two-leaders");
        browser.saveScreenshot("phone");
        assertThat(browser.evaluateLong("document.documentElement.scrollWidth")).isLessThanOrEqualTo(390);
        assertThat(browser.evaluateLong("document.getElementById('picture').clientWidth"))
                .isGreaterThan(380);
        assertThat(browser.evaluateLong("document.getElementById('picture').clientHeight"))
                .isGreaterThan(250);
        assertThat(browser.evaluate("document.querySelector('aside').getBoundingClientRect().top"
                        + " >= document.getElementById('stage').getBoundingClientRect().bottom"))
                .isEqualTo(true);
        browser.swipeUp(250, 500);
        browser.await("scrollY > 100"); // the panel is below: the picture must let the finger pass
    }

    @Test
    void keyboardOpensTheListsAndPlayButtonIsTranslated() throws IOException {
        open("a-partition-makes-two-leaders");
        browser.evaluate("document.querySelector('#filter-kinds summary').focus()");
        browser.pressKeys(Keys.SPACE);
        assertThat(browser.evaluate("document.getElementById('filter-kinds').open"))
                .isEqualTo(true);
        browser.pressKeys(Keys.SPACE);
        browser.evaluate("document.getElementById('picture').focus()");
        browser.pressKeys(Keys.HOME);
        browser.pressKeys("p");
        assertThat(browser.readText("#steps [data-do=play]")).isEqualTo("pause");
        browser.pressKeys("l");
        assertThat(browser.readText("#steps [data-do=play]")).isEqualTo("pausar");
        browser.pressKeys("l");
        browser.pressKeys("p");
        assertThat(browser.readText("#steps [data-do=play]")).isEqualTo("play");
    }

    /** The violation is at the right edge, close to an earlier finding. */
    @Test
    void violationsAreLabelledAndTheVerdictIsVisible() throws IOException {
        Path scenario = Files.writeString(folder.resolve("split-brain.yaml"), """
                name: split brain with a name that is too long for the place that the head of the page has for names
                until: 20s
                cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms }
                network: { latency: { uniform: [1ms, 5ms] } }
                faults: [{ at: 3s, partition: [[1, 2], [3, 4, 5]], heal: 8s }]
                workload: { app: register, clients: 4, rate: 100/s }
                expect: { always: [no-stale-writes] }
                """);
        open(scenario.toString());
        browser.saveScreenshot("violated");
        browser.await(
                "regente.named().includes('no-stale-writes') && regente.named().includes('one-leader-at-a-time')");
        assertThat(browser.readText("#verdict")).isEqualTo("✖ not as expected");
        assertThat(browser.evaluate("document.getElementById('verdict').getBoundingClientRect().right"
                        + " <= document.getElementById('steps').getBoundingClientRect().left"))
                .isEqualTo(true);
        browser.pressKeys("l");
        assertThat(browser.readText("#event")).contains("todos lideram").doesNotContain("all lead");
        browser.pressKeys("l");
    }

    /** Returns the number of pixels in the colour of lost messages. */
    private long redPixels() {
        return browser.evaluateLong("[...document.querySelectorAll('#stage canvas')].reduce((sum, canvas) => {"
                + " const all = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;"
                + " for (let i = 0; i < all.length; i += 4)"
                + " if (all[i] > all[i + 1] + 110 && all[i] > all[i + 2] + 110) sum++; return sum; }, 0)");
    }

    @Test
    void onlyLostMessagesAreRed() throws IOException {
        open("a-partition-makes-two-leaders");
        browser.evaluate("regente.scroll(1, 0).then(() => 0)");
        assertThat(redPixels()).isPositive();
        open("a-paused-leader-wakes-up-and-still-leads"); // a pause, two leaders, a finding; nothing is lost
        browser.evaluate("regente.scroll(1, 0).then(() => 0)");
        assertThat(redPixels()).isZero();
    }

    @Test
    void searchFindsTextOfTheListAndCausesFadeOtherMessages() throws IOException {
        open("a-partition-makes-two-leaders");
        for (String word : List.of("lost the connection", "ELECTION → n4 lost", "no leader")) {
            assertThat(browser.evaluateLong("regente.search('" + word + "')"))
                    .as(word)
                    .isPositive();
            browser.evaluate("regente.select(regente.found(0))");
            assertThat(browser.readText("#rows [aria-selected=true]")).contains(word.split(" → ")[0]);
        }
        browser.evaluate("regente.search('')");
        browser.evaluate("regente.select(regente.elections()[1])");
        long all = browser.evaluateLong("regente.scroll(1, 0).then(frames => frames.lines)");
        browser.pressKeys("c");
        long causes = browser.evaluateLong("regente.scroll(1, 0).then(frames => frames.lines)");
        assertThat(causes).isPositive().isLessThan(all / 4);
        browser.saveScreenshot("causes");
    }

    @Test
    void causesOfATimeoutIncludeTheLostQuestionsAndThePartition() throws IOException {
        open("a-partition-makes-two-leaders"); // at the timeout by which node 2 leads too
        browser.pressKeys("c");
        assertThat(browser.evaluate("""
                        (({trace: {m, types, nodes}, picture}) => (picture.draw(), [...picture.missed].filter(each => each !== null)
                          .map(k => k.label ?? types[m.type[k]] + ' ' + nodes[m.from[k]] + '>' + nodes[m.to[k]])))(regente.player.viewer)"""))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .contains("1 2 | 3 4 5", "ELECTION 2>3", "ELECTION 2>4", "ELECTION 2>5")
                .doesNotContain("HEARTBEAT 5>1");
        String lines = "regente.scroll(1, 0).then(frames => frames.lines)";
        long withLost = browser.evaluateLong(lines);
        browser.saveScreenshot("causes-of-timeout");
        browser.executeScript("regente.player.viewer.picture.missed.clear()");
        assertThat(withLost - browser.evaluateLong(lines)).isGreaterThanOrEqualTo(3);
    }

    @Test
    void searchForATypeFindsOnlyItsMessages() throws IOException {
        long expected = events(open("a-partition-makes-two-leaders")).stream()
                .filter(event -> event.findValuesAsText("type").contains("ELECTION"))
                .count();
        assertThat(browser.evaluateLong("regente.search('ELECTION')"))
                .isPositive()
                .isEqualTo(expected);
    }

    /** Names that every JavaScript object has as properties. */
    @Test
    void namesGivenByAKernelAreNotTranslated() throws IOException {
        Path file = Files.writeString(folder.resolve("named.jsonl"), """
                {"format":"regente-trace","version":1,"origin":"simulation","name":"toString","nodes":[1,2]}
                {"event":0,"at":0,"node":1,"kind":"timer","what":"valueOf","part":"p","explained":[{"key":"constructor","reason":"closed"}],\
                "sent":[{"id":1,"to":2,"type":"constructor","text":"constructor","fate":"toString"}]}
                {"event":1,"at":5,"node":2,"kind":"constructor","what":"x","notices":["constructor[a=1]"]}
                {"violation":"my-rule","event":1,"at":5,"node":2,"detail":"the Partition crashes"}
                """);
        Path html = folder.resolve("named.html");
        assertThat(SimCommand.createCommandLine().execute("view", file.toString(), "--html", html.toString()))
                .isZero();
        show(html.toUri().toString());
        browser.pressKeys("l");
        browser.evaluate("regente.select(0)");
        assertThat(browser.readText("#event"))
                .contains("temporizador valueOf", "constructor (reason closed)", "(toString)");
        browser.evaluate("regente.select(1)");
        assertThat(browser.readText("#event")).contains("n2 constructor", "constructor[a=1]", "the Partition crashes");
        browser.pressKeys("l");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void pageHasNoAccessibilityViolations() throws IOException {
        open("a-partition-makes-two-leaders");
        assertThat(browser.findAccessibilityViolations()).as("events").isEmpty();
        browser.pressKeys("d");
        assertThat(browser.findAccessibilityViolations()).as("events, dark").isEmpty();
        browser.pressKeys("s");
        assertThat(browser.findAccessibilityViolations()).as("story, dark").isEmpty();
        browser.pressKeys("d");
        assertThat(browser.findAccessibilityViolations()).as("story").isEmpty();
    }

    /** Two messages start at the same place, from nodes whose numbers are 64 apart, and many events follow. */
    @Test
    void seventyNodesAreDistinctWhenZoomedOutAndShowTheirStates() throws IOException {
        StringBuilder trace = new StringBuilder("{\"format\":\"regente-trace\",\"version\":1,\"origin\":\"simulation\","
                + "\"name\":\"seventy\",\"nodes\":"
                + IntStream.rangeClosed(1, 70).boxed().toList()
                + "}\n");
        for (int i = 0; i < 5_000; i++) {
            int node = i == 0 ? 1 : i == 1 ? 65 : i % 70 + 1;
            trace.append("{\"event\":" + i + ",\"at\":" + i * 1_000_000L + ",\"node\":" + node
                    + ",\"kind\":\"timer\",\"part\":\"p\",\"state\":{\"own\":\"" + node + "\"}");
            if (i < 2) {
                trace.append(",\"sent\":[{\"id\":" + i + ",\"to\":" + (node + 1) + ",\"type\":\"X\",\"text\":\"X\"}]");
            }
            trace.append("}\n");
        }
        Path file = Files.writeString(folder.resolve("seventy.jsonl"), trace);
        Path html = folder.resolve("seventy.html");
        assertThat(SimCommand.createCommandLine().execute("view", file.toString(), "--html", html.toString()))
                .isZero();
        show(html.toUri().toString());
        assertThat(browser.readText("#filter-nodes")).as("all share one lane").isEqualTo("70 others");
        browser.evaluate("regente.do('fold')");
        browser.evaluate("regente.do('fit')");
        assertThat(browser.evaluateLong("regente.scroll(1, 0).then(frames => frames.lines)"))
                .isEqualTo(2);
        browser.evaluate("regente.view('story')");
        browser.evaluate("regente.frames.length = 0");
        browser.evaluate("regente.do('play')");
        browser.await("regente.frames.length >= 20");
        browser.evaluate("regente.do('play')");
        assertFrameTime(quantile(sorted(browser.evaluate("regente.frames")), 0.5), 33);
        browser.evaluate("regente.view('events')");
        browser.evaluate("regente.do('last')");
        browser.evaluate(
                "[...document.querySelectorAll('#state button')].find(each => each.textContent === 'n70').click()");
        assertThat(browser.readText("#state")).contains("n70 after event", "own");
    }

    @Test
    void expectationThatNothingCheckedDoesNotLookMet() throws URISyntaxException {
        Path recording =
                Path.of(getClass().getResource("/released/0.7/unchecked.run").toURI());
        Path html = folder.resolve("unchecked.html");
        assertThat(SimCommand.createCommandLine().execute("replay", recording.toString(), "--html=" + html))
                .isOne();
        show(html.toUri().toString());
        assertThat(browser.readText("header"))
                .contains("NOT CHECKED: always terms-bounded")
                .doesNotContain("✔");
        browser.saveScreenshot("unchecked");
        browser.click("#language");
        browser.awaitText("header", "NÃO VERIFICADO: always terms-bounded");
    }

    @Test
    void replayThatIsAnotherRunSaysSo() {
        String recording = "../core/src/test/resources/released/0.9/restore-after-growth.run";
        Path html = folder.resolve("other-run.html");
        assertThat(SimCommand.createCommandLine().execute("replay", recording, "--html=" + html))
                .isZero();
        show(html.toUri().toString());
        assertThat(browser.readText("header"))
                .contains("NOT THE RECORDED RUN", "Regente 0.9.0", "violation no longer occurs", "the new run held")
                .doesNotContain("as expected");
        browser.saveScreenshot("other-run");
    }
}

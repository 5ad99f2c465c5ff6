package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import dev.regente.sim.cli.SimCommand;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.view.LiveServer;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The playground as its visitors use it: the file from disk, and the same page on a server. */
class PlaygroundIT extends PlaygroundFixture {
    @Test
    void runIsChangedSavedAndOpenedAgain() throws IOException {
        openPlayground();
        assertThat(browser.readText("#says")).isEqualTo("Node 5 leads");
        assertThat(browser.readText("#tries")).contains("Click node 5");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.saveScreenshot("playground");

        browser.click("[data-node='5']");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        assertThat(nodesBehind("#choices")).isEmpty();
        choose("Kill it");
        assertThat(browser.evaluate("playground.node(5).up")).isEqualTo(false);
        assertThat(browser.evaluate("playground.page.playing"))
                .as("a pause outlasts a change")
                .isEqualTo(false);
        // it plays by the browser's frames; the page itself stops that, because what was seen too far is kept as an old
        // course
        browser.executeScript("""
                const {page} = playground, look = () => {
                  if (playground.node(4).role !== 'seeking' && !playground.node(4).leads) return requestAnimationFrame(look);
                  window.played = page.playing && !page.choices.open;
                  page.play(false);
                };
                look()""");
        browser.pressKeys(Keys.SPACE); // the focus is on node 5 again
        browser.await("'played' in window");
        assertThat(browser.evaluate("played")).isEqualTo(true);
        playUntil("playground.leaders.join() === '4'");
        assertThat(browser.readText("#says")).isEqualTo("Node 4 leads");
        assertThat(browser.readText("#why"))
                .contains("Node 5 has a higher number, but did not answer. 4 of 5 nodes vote for node 4");
        assertThat(browser.readText("#story")).contains("Node 5 crashes", "Node 4 leads");
        assertThat(String.valueOf(browser.evaluate("playground.thoughts.join('\\n')")))
                .contains("4: “May I lead?”", "1: “Yes, you have my vote”")
                .containsPattern(
                        "4: (I could win, but 5 may lead for 0.\\d\\hs more|I have heard nothing from 5 for too long)");

        browser.evaluate("playground.page.seek(playground.page.run.film.moments.findLast(time => time < playground.time"
                + " && playground.page.run.film.node(4, time).role === 'seeking'))");
        browser.await("document.querySelectorAll('.thought').length > 0");
        browser.pressKeys("t");
        browser.await("document.querySelectorAll('.thought').length === 0");
        browser.pressKeys("t");
        browser.await("document.querySelectorAll('.thought').length > 0");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        assertThat(browser.evaluate("Thoughts.text(new Thoughts().reason({key: 'waits-for-two', votes: '1'}, 3))"))
                .as("a kernel of one's own")
                .isEqualTo("Waits for two (votes 1)");
        playUntil("playground.leaders.join() === '4'");

        // draws a line between 1, 2, 3 and 4, 5
        browser.evaluate("playground.page.actions.cut([[1, 4], [1, 5], [2, 4], [2, 5], [3, 4], [3, 5]])");
        browser.await("!playground.page.changing");
        playUntil("playground.leaders.join() === '3'");
        browser.click("#heal");
        browser.await("!playground.page.changing");

        playUntil("page.run.film.underWay(page.time).some(each => each.kind !== 'lost')");
        browser.evaluate("(each => playground.page.actions.chooseMessage(each.id, {x: 50, y: 50}))("
                + "playground.page.run.film.underWay(playground.time).find(each => each.kind !== 'lost'))");
        assertThat(browser.readText("#choices")).contains("“", "”");
        choose("Lose it");

        long past = browser.evaluateLong("Math.round(playground.time)");
        playUntil("playground.time > " + (past + 900));
        long later = browser.evaluateLong("Math.round(playground.time)");
        browser.pressKeys(Keys.ARROW_LEFT);
        assertThat(browser.evaluateLong("Math.round(playground.time)")).isLessThan(later);
        browser.evaluate("playground.page.seek(" + past + ")");
        browser.click("[data-node='5']");
        choose("Start it again");
        browser.await("document.querySelectorAll('#timeline div button').length === 1"); // the old course stays visible
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.saveScreenshot("playground-split");

        String recording = (String) browser.evaluate("playground.recording()");
        RunFile run = RunFile.parse(recording);
        assertThat(run.moves()).hasSizeGreaterThan(10);
        assertThat(Replay.replayAndCompare(run, line -> {}).differences())
                .as("the JVM repeats it")
                .isEmpty();

        String text = (String) browser.evaluate("playground.text()");
        Path saved = Files.writeString(folder.resolve("saved.html"), (String) browser.evaluate("playground.file()"));
        open(saved.toUri().toString());
        assertThat(browser.evaluate("playground.node(5).up")).isEqualTo(true);
        assertThat(browser.evaluate("playground.recording()")).isEqualTo(recording);

        openPlayground();
        browser.click("[data-do='scenarios']");
        browser.executeScript("document.querySelector('#scenarios textarea').value = arguments[0]", text);
        browser.click("#open");
        browser.await("!document.querySelector('dialog[open]')");
        assertThat(browser.evaluate("playground.recording()")).isEqualTo(recording);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void scenariosOpenByNameAndErrorsInPastedTextAreShown() {
        openPlayground();
        browser.click("[data-do='scenarios']");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.resizeWindow(1024, 768);
        String mistyped = "duration: 9s\ncluster: { nodez: 5 }\nnetwork: { latency: 5-20ms }\n"
                + "faults: [{ at: 1s, drop: 3 }]\nexpect: { always: [one-leader] }";
        browser.replaceFieldText("#scenarios textarea", mistyped);
        browser.click("#open");
        browser.awaitText("#scenarios .bad", "nodez", "nodes");
        browser.saveScreenshot("scenario-errors");
        assertThat(browser.readText("#scenarios .bad"))
                .hasLineCount(5)
                .isEqualTo(catchThrowable(() -> ScenarioYaml.read("the scenario", mistyped))
                        .getMessage());
        assertThat(browser.evaluate("document.querySelector('#scenarios .bad').getBoundingClientRect().bottom"
                        + " <= document.getElementById('scenarios').getBoundingClientRect().bottom"))
                .as("the last error is in view")
                .isEqualTo(true);
        browser.resizeWindow(1440, 900);
        browser.replaceFieldText(
                "#scenarios textarea", "network: { latency: { uniform: [1ms, 5ms], exponential: 9ms } }");
        browser.click("#open");
        browser.awaitText("#said", "\"exponential\" is ignored");
        browser.click("[data-do='scenarios']");
        browser.click("[data-name='a-partition-makes-two-leaders']");
        browser.await("!document.querySelector('dialog[open]') && playground.page.run.course.over");
        assertThat(browser.readText("h1")).isEqualTo("a partition makes two leaders");
        browser.evaluate("playground.page.seek(6000)");
        browser.awaitText("#why", "two leaders at once");
        assertThat(browser.readText("#says")).isEqualTo("Nodes 2 and 5 lead");
        assertThat(browser.readText("#story"))
                .as("only what the reader has seen")
                .contains("Node 2 leads too")
                .doesNotContain("The partition heals", "At the end");
        browser.evaluate("playground.page.seek(playground.page.run.film.end)");
        browser.awaitText("#story", "The partition heals", "At the end node 5 leads");
        browser.evaluate("playground.page.seek(6000)");
        browser.awaitText("#why", "two leaders at once");

        browser.pressKeys("d");
        browser.await("document.querySelector('#details iframe')?.contentWindow.regente?.ready === true");
        browser.await(
                "!!document.querySelector('#details iframe').contentDocument.getElementById('leave')?.textContent");
        assertThat(browser.find("header nav").isDisplayed()).as("two toolbars").isFalse();
        browser.ignoreErrors("'postMessage'"); // axe-core cannot ask the frames of a file
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        assertThat(browser.evaluateLong("document.querySelector('#details iframe').contentWindow.regente.size"))
                .isEqualTo(browser.evaluateLong("playground.page.run.film.at.length"));
        browser.evaluate("document.querySelector('#details iframe').contentDocument.getElementById('leave').click()");
        browser.await("!playground.page.details.open");
        browser.pressKeys("l");
        browser.awaitText("#why", "dois líderes ao mesmo tempo");
        assertThat(browser.readText("h1")).isEqualTo("Uma partição leva a dois líderes");
        browser.pressKeys("l");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void scenariosReachTheirPointWithinTenSeconds() {
        openPlayground();
        Map<String, String> points = Map.of(
                "principal-returns", "Node 4 transferred leadership to it.",
                "two-dead-in-a-row-break-the-ring", "Node 2 cannot pass on the election message",
                "a-lost-coordinator-message-costs-another-election", "Node 2 begins another election");
        points.forEach((name, point) -> {
            scenario(name);
            browser.executeScript(
                    "const page = playground.page; page.play(false); page.seek(PlaygroundDialogs.BEGIN[arguments[0]] || 0);"
                            + " page.playing = true; for (let shown = 0; shown < 10000; shown += 20) page.advance(20);"
                            + " page.play(false);",
                    name);
            assertThat(browser.evaluate("playground.page.story.filter(each => each.time <= playground.time)"
                            + ".map(each => each.text + each.why).join('\\n')"))
                    .as(name)
                    .asString()
                    .contains(point);
        });
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void votersLeaveAndJoin() {
        openPlayground();
        browser.click("[data-node='2']");
        choose("Remove its vote");
        playUntil("!playground.node(2).votes");
        browser.awaitText("[data-node='2'].observes", "no vote");
        browser.click("[data-node='2']");
        choose("Give it a vote");
        playUntil("playground.node(2).votes");
        assertThat(browser.readText("#story")).contains("Node 2 loses its vote", "Node 2 gets a vote");

        scenario("two-changes-of-members-elect-two-leaders");
        browser.evaluate("playground.page.seek(4500)");
        browser.awaitText("#why", "For node 5 the voters are 1, 2, 3, 4 and 5, for node 3 they are 1, 2 and 3");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        setOption("rules", "all");
        awaitWholeStory("Node 5 has no vote after all");
        awaitWholeStory("At the end node 3 leads");
        setOption("rules", "missing");
        awaitWholeStory("two leaders at once");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** Acts on the cluster, and returns what the page answers before anything is played. */
    private String resultOf(String action) {
        browser.evaluate("playground.page.actions." + action);
        browser.await("!playground.page.changing && playground.page.run.course.over");
        redraw();
        return browser.readText("#tries");
    }

    @Test
    void challengesAreCheckedByTheSimulator() {
        openPlayground();
        challenge("two-leaders", "Make two nodes lead at once");
        assertThat(browser.readText("#tries")).contains("press Play");
        assertThat(resultOf("change('kill', [{do: 'crash', what: 5}])"))
                .startsWith(
                        "Not yet: it never happens that two nodes lead at once. At the end node 4 leads. Press Play");
        browser.evaluate("playground.page.actions.undo()");
        assertThat(resultOf("change('freeze', [{do: 'pause', what: 5, other: 2000}])"))
                .startsWith("Done in one move")
                .endsWith("Press Play to watch.");
        playUntil("playground.leaders.length === 2");
        assertThat(browser.readText("#tries")).startsWith("Done in one move").doesNotContain("Play");
        String solution = (String) browser.evaluate("playground.text()");

        challenge("three-wins", "Let node 3 win");
        assertThat(resultOf("change('kill', [{do: 'crash', what: 4}])"))
                .startsWith("Not yet: node 4 is killed, which is not allowed. Undo");
        awaitWholeStory("Node 4 is killed, which is not allowed");
        assertThat(browser.readText("main")).doesNotContain("crashed(", "always");
        browser.evaluate("playground.page.actions.undo()");
        assertThat(resultOf("cut([[4, 1], [4, 2], [4, 3], [5, 1], [5, 2], [5, 3]])"))
                .as("one line")
                .startsWith("Done in one move");

        challenge("one-cut", "Stop the whole cluster");
        assertThat(resultOf("cut([[3, 4]])")).startsWith("Not yet: at 14 s a node still leads.");
        browser.evaluate("playground.page.actions.undo()");
        assertThat(resultOf("cut([[3, 4], [3, 5]])")).startsWith("Done in one move");

        browser.executeScript("Sharing.read(arguments[0]).then(run => playground.page.open(run))", solution);
        browser.await("playground.page.run.film.head.name.startsWith('Make two') && playground.page.run.course.over");
        browser.evaluate("playground.page.seek(playground.page.run.film.end)");
        browser.awaitText("#tries", "Done in one move");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** A broken rule ends the run before the task's own expectation is judged. */
    @Test
    void challengeThatBreaksARuleSaysWhichOne() {
        openPlayground();
        browser.executeScript("playground.page.open({yaml: arguments[0], whole: true})", """
                name: Stop node 1
                seed: 1
                until: 20s
                cluster: { algorithm: bully, safety: leased, nodes: 3, without: [pre-check] }
                expect: { always: [no-votes-when-cut-off], sometimes: [crashed(1)] }
                """);
        browser.awaitText("#tries", "Stop node 1");
        showAt("6000");
        assertThat(resultOf("cut([[1, 2], [1, 3]])"))
                .startsWith("Not yet: a node without a majority starts a new term, which ends the run.");
        browser.saveScreenshot("broken-rule");
        browser.click("#language");
        browser.awaitText("#tries", "Ainda não: um nó sem maioria inicia um novo mandato, o que encerra a execução.");
        for (String name : Proposition.names()) {
            assertThat(browser.evaluate("[0, 1, 2, 4].some(count => !ExpectationWords.property('" + name
                            + "(' + '1 '.repeat(count) + ')').includes('vale a condição'))"))
                    .as("words for %s", name)
                    .isEqualTo(true);
        }
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void challengeWithACheckThatDoesNotRunIsNeverDone() {
        openPlayground();
        browser.executeScript("playground.page.open({yaml: arguments[0], whole: true})", """
                until: 3s
                cluster: { algorithm: bully, safety: classic, nodes: 3 }
                expect: { always: [terms-bounded], sometimes: [crashed(1)] }
                """);
        browser.awaitText("#tries", "NOT CHECKED: always terms-bounded");
        showAt("1000");
        assertThat(resultOf("change('kill', [{do: 'crash', what: 1}])")).isEqualTo("NOT CHECKED: always terms-bounded");
    }

    @Test
    void faultsWithoutEffectAreNamedInWords() {
        openPlayground();
        browser.executeScript("playground.page.open({yaml: arguments[0], whole: true})", """
                until: 2s
                cluster: { algorithm: bully, nodes: 3 }
                faults:
                  - { at: 0s, cut: 2--3 }
                  - { at: 1s, slow-link: 3->2, by: 900ms }
                  - { when: crashed(1), crash: 2 }
                """);
        browser.awaitText(
                "#tries",
                "NOT CHECKED: the fault at 1 s has no effect in this run; a fault of the scenario has no effect");
    }

    @Test
    void keysAreIgnoredUntilThePageHasLoaded() {
        browser.runBeforeEachPage("const post = Worker.prototype.postMessage, held = [];"
                + "Worker.prototype.postMessage = function (message) { held.push(() => post.call(this, message)); window.isHeld = true };"
                + "window.release = () => { Worker.prototype.postMessage = post; held.forEach(send => send()) }");
        browser.open(page());
        browser.await("window.isHeld === true");
        browser.pressKeys(" 1hudlst?+", Keys.ARROW_LEFT, Keys.ARROW_RIGHT, Keys.PAGE_UP, Keys.PAGE_DOWN);
        browser.pressKeys(Keys.TAB, Keys.ARROW_DOWN, Keys.ENTER);
        assertThat(browser.evaluate("document.activeElement === document.body")).isEqualTo(true);
        browser.executeScript("release()");
        browser.await("playground.ready");
        assertThat(browser.drainConsoleErrors()).isEmpty();
        assertThat(browser.countElements("dialog[open]")).isZero();
        browser.pressKeys("l");
        browser.awaitText("#purpose", "elege um líder");
    }

    @Test
    void hundredNodesAndPhonesAreSupported() {
        openPlayground();
        setOption("algorithm", "raft-like");
        setOption("nodes", "100");
        browser.await("playground.page.run.film.nodes.length === 100 && playground.leaders.length === 1");
        browser.evaluate("playground.frames.splice(0)");
        browser.evaluate("playground.page.play(true)");
        browser.await("playground.frames.length > 40");
        pause();
        @SuppressWarnings("unchecked")
        List<Number> frames = (List<Number>) browser.evaluate("[...playground.frames].sort((a, b) => a - b)");
        double median = frames.get(frames.size() / 2).doubleValue();
        System.out.printf(
                "100 nodes: a frame takes %.1f ms, 95%% less than %.1f ms%n",
                median, frames.get(frames.size() * 95 / 100).doubleValue());
        if (Boolean.getBoolean("regente.long")) {
            // holds only on an idle machine
            assertThat(median).isLessThan(33);
        }
        browser.saveScreenshot("playground-100");

        setOption("algorithm", "bully");
        browser.await("playground.page.run.film.nodes.length === 100 && playground.leaders.join() === '100'");
        browser.evaluate("playground.page.actions.change('kill', [{do: 'crash', what: 100}])");
        playUntil("playground.leaders.join() === '99'");

        browser.resizeWindow(640, 450); // a small window, or a large zoom
        openPlayground();
        assertThat(browser.isTooWide()).isFalse();
        assertThat(nodesBehind("footer") + nodesBehind("#caption")).isEmpty();

        browser.emulatePhone();
        openPlayground();
        assertThat(browser.isTooWide()).isFalse();
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.click("[data-node='5']");
        browser.saveScreenshot("playground-phone");
        choose("Kill it");
        assertThat(browser.evaluate("playground.node(5).up")).isEqualTo(false);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** The folder that {@code sim playground --site} writes, on a server for files, as GitHub Pages is one. */
    @Test
    void publishedFolderOpensInBothLanguagesAndWithScenariosOfItsOwn() throws IOException {
        Path site = folder.resolve("site");
        assertThat(SimCommand.createCommandLine()
                        .execute("playground", "--site", site.toString(), "--address", "https://me.example/elections"))
                .isZero();
        assertThat(Files.size(site.resolve("index.html"))).isLessThan(1_150_000);
        Files.writeString(
                site.resolve("scenarios/exercise-1.yaml"),
                "{ name: exercise 1, until: 5s, cluster: { nodes: 3, algorithm: bully, safety: leased } }");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Path file = site.resolve(exchange.getRequestURI().getPath().substring(1));
            Path found = Files.isDirectory(file) ? file.resolve("index.html") : file;
            try (exchange) {
                exchange.sendResponseHeaders(Files.exists(found) ? 200 : 404, 0);
                if (Files.exists(found)) {
                    Files.copy(found, exchange.getResponseBody());
                }
            }
        });
        server.start();
        try {
            String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
            browser.reduceMotion(false);
            open(address + "pt/");
            browser.awaitText("#says", "O nó 5 lidera");
            assertThat(browser.evaluate("playground.page.playing")).isEqualTo(true);
            browser.reduceMotion(true);
            open(address + "?scenario=exercise-1&lang=en");
            assertThat(browser.readText("h1")).isEqualTo("exercise 1");
            assertThat((String) browser.evaluate("Sharing.link({})")).startsWith(address + "#");
            browser.open(address + "?scenario=nothing&lang=en");
            browser.awaitText("#said", "there is no scenario nothing");
            browser.ignoreErrors("404");
            assertThat(browser.drainConsoleErrors()).isEmpty();
        } finally {
            server.stop(0);
        }
        open(site.resolve("index.html").toUri().toString());
        assertThat((String) browser.evaluate("Sharing.link({})"))
                .as("a link from a saved page leads to the published one")
                .startsWith("https://me.example/elections/#");
    }

    @Test
    void linkThatUnpacksToAGigabyteIsRefused() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        String link;
        try (GZIPOutputStream out = new GZIPOutputStream(packed, true)) {
            byte[] megabyte = " ".repeat(1_000_000).getBytes(StandardCharsets.US_ASCII);
            out.write(megabyte);
            out.flush();
            int first = packed.size();
            out.write(megabyte);
            out.flush();
            // each further megabyte packs to the same bytes
            byte[] next = Arrays.copyOfRange(packed.toByteArray(), first, packed.size());
            for (int i = 2; i < 1000; i++) {
                packed.write(next);
            }
            link = Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
        }
        browser.open(page() + "?lang=en#" + link);
        browser.awaitText("#said", "more than 20 MB");
    }

    /** A window must not choose from a state that it has not seen. */
    @Test
    void serverRejectsMovesOfAnOutdatedWindow() throws IOException {
        try (LiveServer server = new LiveServer(
                ScenarioSource.find("a-partition-makes-two-leaders").scenario(List.of()),
                3_000_000_000L,
                0,
                folder.resolve("runs"))) {
            open(server.url());
            browser.await("playground.page.run.course.over");
            pause();
            browser.duplicateTab();
            browser.await("!!window.playground && playground.ready && playground.page.run.course.over");
            pause();
            browser.await("!!document.querySelector(\"[data-node='5']\")");
            browser.click("[data-node='5']");
            choose("Kill it");
            browser.await("playground.page.run.course.over");
            pause();
            browser.switchTab();
            browser.await("!!document.querySelector(\"[data-node='4']\")");
            browser.click("[data-node='4']");
            choose("Kill it");
            browser.awaitText("#said", "another window");
            browser.await(
                    "!playground.page.changing && /^(\\d+ wait \\d+,)?\\d+ crash 5$/.test(playground.page.run.course.choices)");
            pause();
            assertThat(browser.drainConsoleErrors())
                    .as("the browser notes the refusal, and nothing else")
                    .singleElement()
                    .asString()
                    .contains("409");
            browser.evaluate("playground.recording()");
            try (var files = Files.list(folder.resolve("runs"))) {
                Path saved = files.findFirst().orElseThrow();
                assertThat(Replay.replayAndCompare(RunFile.parse(Files.readString(saved)), line -> {})
                                .differences())
                        .isEmpty();
            }
        }
    }

    /** The other tests rely on this. */
    @Test
    void playgroundThatStartsOverIsLikeOneThatWasJustLoaded() {
        String state = """
                [document.documentElement.cloneNode().outerHTML, document.body.innerText, location.href, Sharing.save.toString(),
                 'saved' in window, playground.time, playground.page.run.undone.length, {...localStorage}]""";
        open(page());
        Object loaded = browser.evaluate(state);
        interceptSaving();
        browser.evaluate("playground.page.actions.change('kill', [{do: 'crash', what: 5}])");
        browser.click("[data-do=theme]");
        browser.pressKeys("lsb");

        openPlayground();

        assertThat(browser.evaluate(state)).isEqualTo(loaded);
        browser.pressKeys("l"); // the earlier page would change the language back
        browser.awaitText("#purpose", "elege um líder");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }
}

package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/**
 * Draws settings and actions, shares the runs in each way that the page offers, and compares what a new tab shows with
 * the sender's view. {@code -Dregente.seed=N} draws others, and {@code -Dregente.long=true} more.
 */
class SharedViewsIT extends PlaygroundFixture {
    private static final int ROUNDS = Boolean.getBoolean("regente.long") ? 10 : 1;
    private static final List<Keys> STEPS =
            List.of(Keys.SPACE, Keys.ARROW_RIGHT, Keys.ARROW_LEFT, Keys.PAGE_DOWN, Keys.PAGE_UP, Keys.HOME, Keys.END);

    /** The last two open a file, for which a playground that is loaded already starts over. */
    private static final List<String> WAYS = List.of("page", "link", "text", "run");

    /** Without {@code regente.long}, the runs take turns with two of the four ways. */
    private int runsShared;

    private final Random random = new Random(Long.getLong("regente.seed", 1));

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private List<?> list(String expression) {
        return (List<?>) browser.evaluate(expression);
    }

    private void openAsSender() {
        openPlayground();
        load("/shown.js");
        interceptSaving();
    }

    @Test
    void runOfFreePlayArrivesAsItWasSent() throws IOException {
        openAsSender();
        for (int round = 0; round < ROUNDS; round++) {
            for (String algorithms : List.of("Setup.OWN", "Setup.RINGS")) {
                actAndCompare(drawSettings(list(algorithms)));
            }
            scenario(pick(List.of("a-partition-makes-two-leaders", "minority-leader")));
            Map<String, String> varied = new HashMap<>();
            draw(varied, "algorithm", List.of("bully", "ring"));
            actAndCompare(varied);
            browser.evaluate("playground.page.openOwn()");
        }
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** Only the algorithm can be the one with which the page begins. */
    private Map<String, String> drawSettings(List<?> algorithms) {
        Map<String, String> settings = new HashMap<>();
        draw(settings, "algorithm", algorithms);
        draw(settings, "nodes", List.of(3, 4, 7));
        draw(settings, "delay", List.of("fast", "slow", "uneven"));
        draw(settings, "loss", List.of(1, 5));
        if (browser.find("#setup [name=level]").isDisplayed()) {
            draw(settings, "level", list("[...setup.elements.level.options].map(each => each.value).slice(0, -1)"));
        }
        return settings;
    }

    private void draw(Map<String, String> settings, String name, List<?> values) {
        settings.put(name, pick(values).toString());
        setOptionAndWait(name, settings.get(name));
    }

    private void actAndCompare(Map<String, String> settings) throws IOException {
        List<?> nodes = list("playground.page.run.film.nodes");
        for (int action = 0; action < 3; action++) {
            goOn();
            Object node = pick(nodes);
            browser.evaluate("playground.page.actions.chooseNode(" + node + ")");
            choose((String) pick(list("[...document.querySelectorAll('#choices button')].slice(0, -1)"
                    + ".map(each => each.textContent)")));
            assertThat(list("shown.unexplained()")).as("marks without a legend").isEmpty();
        }
        goOn();
        Object time = browser.evaluate("playground.time");
        Map<?, ?> sent = (Map<?, ?>) viewOfFreePlay();
        assertThat(list("shown.unexplained()")).as("marks without a legend").isEmpty();
        assertThat(new HashMap<Object, Object>((Map<?, ?>) sent.get("settings")))
                .containsAllEntriesOf(settings);

        browser.click("[data-do=share]");
        assertThat(list("[...document.querySelectorAll('[data-keep]')].map(each => each.dataset.keep).sort()"))
                .isEqualTo(WAYS.stream().sorted().toList());
        List<String> ways = ROUNDS > 1 ? WAYS : runsShared++ % 2 == 0 ? WAYS.subList(0, 2) : WAYS.subList(2, 4);
        Map<String, Path> files = new HashMap<>();
        String link = share("[data-keep=link]");
        for (String way : ways) {
            Path file = folder.resolve(way + (way.equals("page") ? ".html" : ".txt"));
            files.put(way, Files.writeString(file, share("[data-keep=" + way + "]")));
        }
        browser.inNewTab(() -> {
            for (String way : ways) {
                switch (way) {
                    case "page" -> receive(files.get(way).toUri().toString());
                    case "link" -> receive(link);
                    default -> receive(files.get(way));
                }
                if (way.equals("run")) {
                    showAt(time.toString()); // a recording begins at its start
                }
                assertThat(viewOfFreePlay()).as("%s of %s", way, settings).isEqualTo(sent);
            }
            return null;
        });
        browser.click("#share .close");
    }

    private void goOn() {
        computeAhead(1500);
        showAt("page.run.course.seen = Math.min(page.run.film.end, page.time + " + random.nextDouble(1500) + ")");
    }

    private Object viewOfFreePlay() {
        computeAhead(2000);
        redraw();
        return browser.evaluate("shown.view()");
    }

    private String share(String button) {
        interceptSaving();
        browser.click(button);
        browser.await("Object.keys(saved).length > 0");
        return (String) browser.evaluate("Object.values(saved)[0]");
    }

    private void receive(String address) {
        browser.reduceMotion(true);
        open(address);
        load("/shown.js");
    }

    private void receive(Path file) {
        browser.reduceMotion(true);
        openPlayground();
        load("/shown.js");
        openFile(file);
    }

    /** A lost message fades, and a thought is forgotten, within a few times the usual latency. Here that grows later. */
    @Test
    void momentLooksTheSameHoweverMuchOfTheLaterRunIsKnown() {
        openPlayground();
        List<?> views = (List<?>) browser.executeScript("""
                const {page} = playground, yaml = arguments[0];
                const viewUntil = async until => {
                  const film = new Film(new Thoughts());
                  film.take(0, (await page.run.engine.open({yaml, at: until * 1e6, brief: true})).trace);
                  return Array.from({length: 300}, (_, time) => {
                    const nodes = film.nodes.map(id => ({...film.node(id, time), id}));
                    const messages = film.underWay(time).map(({id, kind, progress, broken}) => [id, kind, progress, broken]);
                    return JSON.stringify([time, film.thoughtsAt(time, nodes), messages.sort()]);
                  });
                };
                return (async () => [await viewUntil(450), await viewUntil(5000)])();""", """
                until: 5s
                cluster: { algorithm: bully, safety: classic, nodes: 3 }
                network: { latency: 5ms }
                faults: [{ at: 0s, cut: 1--3 }, { at: 500ms, slow-link: 3->2, by: 60ms }]
                """);
        assertThat(views.getFirst()).asString().contains("\"lost\"", "\"text\"");
        assertThat(views.getLast()).isEqualTo(views.getFirst());
    }

    @Test
    void thoughtsMoveWithTheirNodesWhenOnlyTheHeightOfTheStageChanges() {
        browser.emulateViewport(1280, 1000);
        openPlayground();
        browser.evaluate("playground.page.actions.change('kill', [{do: 'crash', what: 5}])");
        playUntil("document.querySelectorAll('.thought:not([hidden])').length > 0");
        computeAhead(2000);
        redraw();
        String places = "[...document.querySelectorAll('.thought')].map(each => each.outerHTML)";
        Object before = browser.evaluate(places);

        browser.emulateViewport(1280, 600);
        browser.await("playground.page.stage.h < 600 && innerHeight === 600");
        redraw();

        Object after = browser.evaluate(places);
        assertThat(after).isNotEqualTo(before);
        assertThat(browser.evaluate("(playground.page.show(), " + places + ")")).isEqualTo(after);
    }

    @Test
    void exerciseArrivesAsItWasSentAndNoStepChangesIt() throws IOException {
        openAsSender();
        browser.click("#to-textbook");
        browser.await("!playground.page.textbook.busy");
        for (int round = 0; round < 2 * ROUNDS; round++) {
            List<String> ids = new ArrayList<>(List.of("0", "1", "2", "3", "5", "8", "13"));
            Collections.shuffle(ids, random);
            ids = ids.subList(0, 4 + random.nextInt(4));
            browser.replaceFieldText("#book-setup [name=ids]", String.join(" ", ids));
            pressOn(ids.get(0), Keys.ENTER);
            pressOn(ids.get(1), Keys.ENTER);
            pressOn(ids.get(1), Keys.ARROW_RIGHT);
            pressOn(pick(ids), Keys.ENTER);
            select("algorithm", pick(list("Exercise.ALGORITHMS")));
            select("wins", pick(List.of("highest", "smallest")));
            assertThat(list("playground.page.textbook.exercise.later")).hasSize(1);
            assertThat(list("shown.unexplained()")).as("marks without a legend").isEmpty();

            Object exercise = browser.evaluate("playground.page.textbook.yaml");
            for (String focus : List.of("[data-node='" + pick(ids) + "']", "[name=preset]", "[name=algorithm]")) {
                List<Keys> keys = new ArrayList<>(STEPS);
                Collections.shuffle(keys, random);
                for (Keys key : keys) {
                    browser.focus("#textbook " + focus);
                    browser.pressKeys(key);
                    assertThat(browser.evaluate(
                                    "playground.page.textbook.loaded.then(() => playground.page.textbook.yaml)"))
                            .as("%s on %s", key.name(), focus)
                            .isEqualTo(exercise);
                }
            }
            compareExercise();
        }
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    private void compareExercise() throws IOException {
        Object sent = browser.evaluate("shown.view()");
        long round = browser.evaluateLong("playground.page.textbook.round");
        String link = share("#textbook [data-act=share]");
        Path file = Files.writeString(folder.resolve("exercise.yaml"), share("#textbook [data-act=scenario]"));
        browser.inNewTab(() -> {
            receive(link);
            assertThat(browser.evaluate("shown.view()")).as("by link").isEqualTo(sent);
            receive(file);
            assertThat(browser.evaluate("(playground.page.textbook.go(" + round + "), shown.view())"))
                    .as("by file")
                    .isEqualTo(sent);
            return null;
        });
    }

    private void pressOn(String node, Keys key) {
        browser.await("!playground.page.textbook.busy");
        browser.focus("#book-panel [data-node='" + node + "']");
        browser.pressKeys(key);
        browser.await("!playground.page.textbook.busy");
    }

    private void select(String name, Object value) {
        browser.click("#textbook [name=" + name + "] option[value='" + value + "']");
        browser.await("!playground.page.textbook.busy");
    }
}

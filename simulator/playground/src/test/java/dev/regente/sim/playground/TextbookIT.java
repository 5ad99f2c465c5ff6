package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.cli.SimCommand;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A lecturer enters exercises in the textbook mode. */
class TextbookIT extends PlaygroundFixture {

    private void settle() {
        browser.await("!playground.page.textbook.busy");
    }

    private void enter() {
        openPlayground();
        browser.click("#to-textbook");
        settle();
        interceptSaving();
    }

    private void act(String command) {
        browser.click("#textbook [data-act=" + command + "]");
        settle();
    }

    private void clickNode(int id) {
        browser.click("#book-panel [data-node='" + id + "']");
        settle();
    }

    private void select(String name, String value) {
        browser.click("#textbook [name=" + name + "] option[value='" + value + "']");
        settle();
    }

    private void typeIds(String ids) {
        browser.replaceFieldText("#book-setup [name=ids]", ids);
        settle();
    }

    private String saved(String name) {
        browser.await("!!saved['" + name + "']");
        return (String) browser.evaluate("saved['" + name + "']");
    }

    @Test
    void typedExerciseIsSteppedThroughAndSavedAsTheCommandDrawsIt() throws IOException {
        enter();
        select("algorithm", "ring");
        typeIds("P3, P6, P5, P0, P1");
        clickNode(6);
        clickNode(5);
        act("next");
        browser.pressKeys(Keys.ARROW_RIGHT);
        browser.awaitText("#book-place", "Round 2 ");
        assertThat(browser.readText("#book-caption")).startsWith("0 sends ELECTION [5,0] to 1, because");
        assertThat(browser.readText("#book-count")).isEqualTo("Messages: 2 sent (2 ELECTION)");
        browser.saveScreenshot("textbook");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        act("last");
        assertThat(browser.readText("#book-answer")).contains("Leader: 5; all running nodes agree.", "8 delivered");

        act("save");
        act("scenario");
        Path scenario = Files.writeString(folder.resolve("ring.yaml"), saved("ring.yaml"));
        Path figure = folder.resolve("ring.svg");
        assertThat(SimCommand.createCommandLine()
                        .execute("run", scenario.toString(), "--lang", "en", "--svg", figure.toString()))
                .isZero();
        assertThat(saved("ring.svg")).isEqualTo(Files.readString(figure));
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void recipesOfTheCoursePageGiveTheScenariosOfTheTextbookMode() throws IOException {
        enter();
        Path course = Path.of(System.getProperty("regente.home", "../.."), "docs/course");
        Map<String, String> changes = Map.of(
                "wins", "smallest: true",
                "settings", "algorithm: 'coulouris'",
                "faults",
                        "later: [{at: 20, kind: 'crash', node: 6}, {at: 25, kind: 'elect', node: 1}, {at: 50, kind: 'restart', node: 7}]");
        for (String page : List.of("bully-and-ring.md", "bully-and-ring.pt-BR.md")) {
            List<MatchResult> recipes = Pattern.compile("\\| `([a-z]+): ([^`]+)`")
                    .matcher(Files.readString(course.resolve(page)))
                    .results()
                    .toList();
            assertThat(recipes).extracting(recipe -> recipe.group(1)).hasSameElementsAs(changes.keySet());
            for (MatchResult recipe : recipes) {
                String yaml =
                        (String) browser.evaluate("Exercise.yaml({algorithm: 'bully', ids: [0, 1, 2, 3, 4, 5, 6, 7],"
                                + " down: [7], starters: [4], later: [], " + changes.get(recipe.group(1)) + "}, 'x')");
                Scenario ofPage = ScenarioYaml.read(
                        page,
                        Files.readString(course.resolve("bully-and-ring/bully.yaml")),
                        List.of(
                                new ScenarioSetting(recipe.group(1), recipe.group(2)),
                                new ScenarioSetting("name", "x")));
                assertThat(ofPage).isEqualTo(ScenarioYaml.read("mode", yaml).until(ofPage.untilNanos()));
            }
        }
    }

    @Test
    void followersOfACrashedLeaderAreShownOnASmallProjector() {
        browser.resizeWindow(1024, 768);
        enter();
        select("algorithm", "ring");
        typeIds("0 1 2 3 4 5 6 7");
        clickNode(7);
        clickNode(3);
        for (int round = 1; round < 10; round++) {
            act("next");
        }
        clickNode(6);
        act("last");
        browser.saveScreenshot("textbook-followers");
        assertThat(browser.readText("#book-answer")).contains("0, 1, 2, 3, 4 and 5 follow 6, which is down.");
        assertThat(browser.readText("#book-panel").split("→6", -1)).hasSize(7);
    }

    @Test
    void clickDuringATypedExerciseCrashesOrRecoversUnlessTheOtherToolIsChosen() {
        enter();
        typeIds("10 20 30 40 50");
        clickNode(50);
        clickNode(10);
        act("next");
        act("next");
        clickNode(40);
        assertThat(browser.readText("#book-caption")).contains("40 crashes.");
        act("last");
        assertThat(browser.readText("#book-answer")).contains("Leader: 30;", "16 sent");
        clickNode(50);
        assertThat(browser.readText("#book-caption")).contains("50 comes back.");
        act("noticeTool");
        act("last");
        clickNode(20);
        assertThat(browser.readText("#book-caption")).contains("20 starts an election,");
    }

    @Test
    void arrowKeysStepThroughTheChosenExampleBesideItsRulesAndWaits() {
        browser.resizeWindow(1280, 720);
        enter();
        select("preset", "worst");
        browser.executeScript("document.querySelector('#book-setup [name=preset]').focus()");
        browser.pressKeys(Keys.ARROW_RIGHT);
        browser.pressKeys(Keys.PAGE_DOWN);
        browser.awaitText("#book-place", "Round 2 ");
        assertThat(browser.evaluate("Exercise.preset(playground.page.textbook.exercise)"))
                .isEqualTo("worst");
        assertThat(browser.countElements("#book-rules [aria-current]")).isOne();
        assertThat(browser.readText("#book-rules [aria-current]")).contains("receives ELECTION answers OK");
        assertThat(browser.readText("#book-waits")).contains("1 to 5 wait for an answer from the higher nodes.");
        browser.saveScreenshot("textbook-rules");
    }

    @Test
    void smallestIdWinsAlsoInALink() {
        enter();
        select("preset", "unordered");
        select("wins", "smallest");
        act("last");
        act("share");
        String link = saved("link");
        open(link);
        browser.awaitText("#book-answer", "Leader: 0;");
        assertThat(browser.readText("#book-rules")).contains("its smallest id has won");
    }

    @Test
    void setupFitsOneLineOfALaptop() {
        browser.resizeWindow(1366, 768);
        enter();
        assertThat(browser.find("#textbook [data-act=leave]").getRect().y)
                .isEqualTo(browser.find("#textbook [data-act=language]").getRect().y);
    }

    private double measure(String selector, String side) {
        return ((Number) browser.evaluate(
                        "document.querySelector(\"" + selector + "\").getBoundingClientRect()." + side))
                .doubleValue();
    }

    /** Nodes 6 and 2 are at the left and at the right of both examples. */
    @Test
    void pictureIsLargeOnAProjectorAndAboveTheButtonsOnAPhone() {
        enter();
        for (String preset : List.of("bully", "ring")) {
            browser.emulateViewport(1024, 768);
            select("preset", preset);
            act("next");
            assertThat(measure("#book-panel [data-node='2']", "right") - measure("#book-panel [data-node='6']", "left"))
                    .isGreaterThanOrEqualTo(380);

            browser.emulateViewport(390, 760);
            browser.executeScript("document.getElementById('book-board').scrollIntoView()");
            assertThat(measure("#book-panel", "bottom")).isLessThanOrEqualTo(measure("#book-steps", "top"));
            assertThat(measure("#book-steps", "bottom")).isLessThanOrEqualTo(760);
        }
    }

    @Test
    void textIsLargeOnAProjector() {
        enter();
        browser.emulateViewport(1024, 768);
        select("preset", "ring");
        browser.executeScript("playground.page.textbook.go(12)");
        browser.saveScreenshot("textbook-projector");
        String size = "parseInt(getComputedStyle(document.querySelector('%s')).fontSize)";
        assertThat(browser.evaluateLong(size.formatted("#book-caption"))).isGreaterThanOrEqualTo(18);
        assertThat(browser.evaluateLong(size.formatted("#book-rules li"))).isGreaterThanOrEqualTo(15);
        assertThat(measure("#book-rules", "bottom")).isLessThanOrEqualTo(measure("#book-notes", "bottom"));
    }

    @Test
    void everyRoundShowsItsRulesAndWholeArrowsOnAProjector() {
        enter();
        browser.emulateViewport(1024, 768);
        for (int language = 0; language < 2; language++) {
            for (Object preset : (List<?>) browser.evaluate("Object.keys(Exercise.PRESETS)")) {
                select("preset", preset.toString());
                assertThat(findHiddenParts()).as("%s", preset).isEmpty();
            }
            act("language");
        }
    }

    @Test
    void lastRoundShowsTheWholeAnswerAboveItsRules() {
        enter();
        browser.emulateViewport(1024, 768);
        for (int language = 0; language < 2; language++) {
            typeIds("1 2 3 4 5");
            act("clear");
            act("noticeTool");
            clickNode(1);
            assertAnswerIsInView("five nodes");
            browser.saveScreenshot("textbook-answer");
            for (Object preset : (List<?>) browser.evaluate("Object.keys(Exercise.PRESETS)")) {
                select("preset", preset.toString());
                assertAnswerIsInView(preset);
            }
            select("preset", "bully");
            act("language");
        }
    }

    private void assertAnswerIsInView(Object exercise) {
        act("last");
        assertThat(browser.countElements("#book-answer p")).as("%s", exercise).isEqualTo(3);
        assertThat(measure("#book-answer", "bottom"))
                .as("%s", exercise)
                .isLessThanOrEqualTo(measure("#book-caption", "top"))
                .isLessThanOrEqualTo(measure("#book-side", "top"));
    }

    @Test
    void phoneShowsTheMarkedRulesWithThePictureOfTheirRound() {
        enter();
        browser.emulateViewport(390, 760);
        for (String preset : List.of("bully", "ring")) {
            select("preset", preset);
            long rounds = browser.evaluateLong("playground.page.textbook.result.rounds.length");
            for (int round = 1; round < rounds; round++) {
                browser.executeScript("playground.page.textbook.go(" + round
                        + "); document.getElementById('book-panel').scrollIntoView()");
                assertThat(browser.countElements("#book-rules [aria-current]")).isPositive();
                assertThat(measure("#book-rules", "bottom"))
                        .as("%s, round %d", preset, round)
                        .isLessThanOrEqualTo(measure("#book-caption", "top"))
                        .isLessThanOrEqualTo(measure("#book-steps", "top"));
                if (round == 2 || round == rounds - 1) {
                    browser.saveScreenshot("textbook-phone-" + preset + "-" + round);
                }
            }
        }
        assertThat(browser.findAccessibilityViolations()).isEmpty();
    }

    private List<?> findHiddenParts() {
        return (List<?>) browser.evaluate("""
                playground.page.textbook.result.rounds.flatMap((_, round) => {
                  playground.page.textbook.go(round);
                  const all = selector => [...document.querySelectorAll(selector)];
                  const bottom = element => element.getBoundingClientRect().bottom;
                  const points = all('#book-panel .message path').flatMap(path =>
                    Array.from({length: path.getTotalLength()}, (_, length) => path.getPointAtLength(length)));
                  const labels = all('#book-panel rect[x]').filter(box => points.some(point => box.isPointInFill(point)));
                  const rules = all('#book-rules [aria-current]').filter(rule => bottom(rule) > bottom(all('#book-notes')[0]));
                  return [...labels, ...rules].map(each => `round ${round}: ${each.outerHTML}`);
                })""");
    }

    @Test
    void spaceStepsAndFShowsFullScreenExceptWhereTheyPressOrType() {
        enter();
        browser.pressKeys(Keys.SPACE);
        browser.pressKeys(Keys.SPACE);
        browser.awaitText("#book-place", "Round 2 ");
        browser.executeScript("document.querySelector('#textbook [data-act=back]').focus()");
        browser.pressKeys(Keys.SPACE);
        browser.awaitText("#book-place", "Round 1 ");
        browser.pressKeys("f");
        browser.await("!!document.fullscreenElement");
        browser.pressKeys("f");
        browser.await("!document.fullscreenElement");

        typeIds("1 2 f");
        assertThat(browser.evaluate("document.querySelector('#book-setup [name=ids]').value"))
                .isEqualTo("1 2 f");
        assertThat(browser.evaluate("document.fullscreenElement")).isNull();
    }

    @Test
    void spaceStepsAfterNodesWereChosenByKeyboard() {
        enter();
        typeIds("1 2 3 4 5");
        for (int node : new int[] {5, 2}) {
            browser.focus("#book-panel [data-node='" + node + "']");
            browser.pressKeys(Keys.ENTER);
            settle();
        }
        browser.pressKeys(Keys.SPACE, Keys.ARROW_RIGHT, Keys.SPACE);
        browser.awaitText("#book-place", "Round 3 ");
        assertThat(browser.evaluate("(({down, starters, later}) => [down, starters, later].join('|'))"
                        + "(playground.page.textbook.exercise)"))
                .isEqualTo("5|2|");
    }

    @Test
    void laterEventsAreListedAndOutlastOtherSettings() {
        enter();
        select("preset", "second");
        assertThat(browser.readText("#book-caption")).contains("At 3 ms, 3 crashes.");
        select("algorithm", "coulouris");
        select("wins", "smallest");
        select("wins", "highest");
        assertThat(browser.readText("#book-caption")).contains("At 3 ms, 3 crashes.");
        select("algorithm", "bully");
        act("last");
        assertThat(browser.readText("#book-answer")).startsWith("Leader: 2;");
    }

    @Test
    void reloadKeepsTheExerciseAndItsRound() {
        enter();
        typeIds("10 20 30");
        clickNode(30);
        clickNode(10);
        act("next");
        redraw();
        String shown = browser.readText("#textbook");
        browser.reload();
        awaitReady();
        assertThat(browser.readText("#textbook")).isEqualTo(shown).contains("10 sends ELECTION");
    }

    @Test
    void laterEventsAreSharedAsALink() {
        enter();
        act("last");
        clickNode(7);
        assertThat(browser.readText("#book-caption")).contains("7 comes back.");
        act("share");
        String link = saved("link");
        open(link.replace("#", "?lang=pt#"));
        assertThat(browser.readText("#book-caption")).contains("7 se recupera.");
        browser.emulatePhone();
        browser.saveScreenshot("textbook-phone");
        assertThat(browser.isTooWide()).isFalse();
        act("leave");
        assertThat(browser.find("#stage").isDisplayed()).isTrue();
    }

    @Test
    void everyPresetEndsWithItsLeader() {
        enter();
        List<String> presets =
                List.of("ring 6", "unordered 5", "worst 5", "best 5", "returns 5", "second 2", "longest 9", "bully 6");
        assertThat(browser.evaluateLong("Object.keys(Exercise.PRESETS).length")).isEqualTo(presets.size());
        for (String preset : presets) {
            String[] keyAndLeader = preset.split(" ", -1);
            select("preset", keyAndLeader[0]);
            act("last");
            assertThat(browser.readText("#book-answer"))
                    .as(preset)
                    .startsWith("Leader: " + keyAndLeader[1] + "; all running nodes agree");
        }
    }

    @Test
    void idsAreReadAsPeopleTypeThemAndMistakesAreNamed() {
        enter();
        for (String ids : List.of(
                "0..3",
                "0-3",
                "0 to 3",
                "0 a 3",
                "0 até 3",
                "[0, 1, 2, 3]",
                "p0 p1 p2 e p3",
                "0-1-2-3",
                "0 -> 1 → 2;3",
                "0, 1, ..., 3")) {
            assertThat(browser.evaluate("Exercise.parseIds('" + ids + "').join()"))
                    .as(ids)
                    .isEqualTo("0,1,2,3");
        }
        typeIds("1 2 2");
        assertThat(browser.readText("#book-problem")).contains("2 is there twice");
        typeIds("1..13");
        assertThat(browser.readText("#book-problem")).contains("2 to 12 ids");
        typeIds("A B C");
        assertThat(browser.readText("#book-problem")).contains("whole numbers");
        browser.executeScript(
                "playground.page.openTextbook({exercise: {...Exercise.PRESETS.bully, algorithm: 'class:Other'}})");
        browser.awaitText("#book-problem", "no valid exercise");
    }

    @Test
    void pageOfARunDrawsARingWithItsListsAndTheNodeZero() throws IOException {
        Path scenario = Files.writeString(folder.resolve("zero.yaml"), """
                until: 1s
                cluster: { algorithm: ring, safety: classic, heartbeat: off, timeout: 2ms, ids: [0, 1, 2, 3, 4], down: [4], starters: [3] }
                """);
        Path html = folder.resolve("zero.html");
        assertThat(SimCommand.createCommandLine().execute("run", scenario.toString(), "--html", html.toString()))
                .isZero();
        browser.open(html.toUri().toString());
        browser.awaitText("#chapters", "Node 3 leads");
        assertThat(browser.countElements("#scene [data-node='0']:not(.database)"))
                .isOne();
        browser.executeScript("regente.player.seek(3.5)");
        browser.await("regente.player.stage.labels.some(label => label.text === 'ELECTION [3,0]')");
        browser.saveScreenshot("ring-story");
        assertThat(browser.evaluate("regente.player.stage.options.links")).isEqualTo("ring");
    }
}

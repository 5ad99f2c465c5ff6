package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A reader's run outlasts links, saved files, other settings and the buttons of the browser. */
class KeptWorkIT extends PlaygroundFixture {

    private String link() {
        return (String) browser.evaluate("Sharing.link(playground.page.run.shareable(playground.time))");
    }

    /** Enters an address in the open tab, which loads no page if only the part after "#" differs. */
    private void enter(String address) {
        browser.executeScript("window.before = playground.page.history.loading");
        browser.open(address);
        awaitOtherEntry();
    }

    private void awaitOtherEntry() {
        browser.await("playground.page.history.loading !== window.before");
        browser.evaluate("window.before = playground.page.history.loading");
        redraw();
    }

    @Test
    void ringWithTwoLeadersArrivesWithItsSettings() {
        openPlayground();
        setOptionAndWait("algorithm", "ring");
        setOptionAndWait("level", "classic");
        setOptionAndWait("nodes", "7");
        browser.evaluate("playground.page.actions.cut([1, 2, 3].flatMap(a => [4, 5, 6, 7].map(b => [a, b])))");
        playUntil("playground.leaders.length === 2");
        open(link());
        assertThat(header()).isEqualTo("Ring / none (textbook) / 7 / 20 to 60 ms / none");
        assertThat(browser.readText("#says")).isEqualTo("Nodes 3 and 7 lead");
        assertThat(browser.evaluateLong("playground.page.stage.links().length")).isEqualTo(7);
        setOptionAndWait("loss", "1");
        assertThat(header()).isEqualTo("Ring / none (textbook) / 7 / 20 to 60 ms / 1 in 100");
    }

    @Test
    void scenarioWithAllRulesArrivesWithTheChoiceAndAsNoChallenge() {
        openPlayground();
        scenario("two-changes-of-members-elect-two-leaders");
        setOptionAndWait("rules", "all");
        open(link());
        assertThat(header()).isEqualTo("Bully / majority, lease / all");
        setOptionAndWait("rules", "missing");
        awaitWholeStory("two leaders at once");
    }

    @Test
    void damagedLinksAreNamedAndBackReturnsToTheEarlierRun() {
        openPlayground();
        setOptionAndWait("nodes", "3");
        String link = link();
        open(link.substring(0, link.length() - 30));
        assertThat(browser.readText("#said")).contains("The link is incomplete");
        kill(5);
        for (String mark : List.of("", ".", ")")) {
            enter(link + mark);
            assertThat(header()).contains(" 3 ");
            assertThat(browser.readText("#said")).isEmpty();
        }
        open(page());
        kill(4);
        enter(link);
        browser.navigateBack();
        awaitOtherEntry();
        assertThat(header()).contains(" 5 ");
        assertThat(browser.evaluate("playground.node(4).up")).isEqualTo(false);
        assertThat(browser.readText("#said")).isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void keysThatStepNeitherChangeASettingNorPressAClickedButton() {
        openPlayground();
        kill(5);
        Object moves = browser.evaluate("playground.page.run.course.choices");
        browser.focus("#setup [name=nodes]");
        for (Keys key : List.of(Keys.ARROW_RIGHT, Keys.ARROW_LEFT, Keys.PAGE_UP, Keys.PAGE_DOWN)) {
            browser.pressKeys(key);
            browser.evaluate("playground.page.choosing");
            assertThat(header()).as(key.name()).contains(" 5 ");
        }
        pause();
        browser.pressKeys(Keys.ARROW_DOWN);
        browser.evaluate("playground.page.choosing");
        redraw();
        assertThat(header()).contains(" 6 ");
        browser.click("#undo");
        browser.pressKeys(Keys.SPACE);
        assertThat(browser.evaluate("playground.page.run.course.choices")).isEqualTo(moves);
        assertThat(browser.evaluate("playground.page.playing")).isEqualTo(true);

        browser.click("#to-textbook");
        browser.await("!playground.page.textbook.busy");
        browser.click("#textbook [data-act=noticeTool]");
        browser.pressKeys(Keys.SPACE);
        browser.awaitText("#book-place", "Round 1 ");
    }

    @Test
    void timeOfALinkStaysWithinItsRun() {
        openPlayground();
        for (Map.Entry<String, Long> each : List.of(Map.entry("1e15", 3000L), Map.entry("-5", 0L))) {
            enter((String) browser.evaluate("Sharing.link({yaml: '{ until: 3s, cluster: { nodes: 3 } }', choices: [],"
                    + " time: " + each.getKey() + "})"));
            assertThat(browser.evaluateLong("playground.time")).isEqualTo(each.getValue());
            assertThat(browser.readText("h1")).isNotEqualTo("Regente");
        }
        assertThat(browser.evaluateLong("""
                (({timeline}) => {
                  let labels = 0;
                  timeline.pen.fillText = () => labels++;
                  timeline.span = 1e9;
                  timeline.drawScale();
                  return labels;
                })(playground.page)"""))
                .as("labels of the time line of a long run")
                .isBetween(2L, 24L);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void sharedRunThatComesOutDifferentlySaysSo() {
        openPlayground();
        kill(5);
        playUntil("playground.leaders.join() === '4'");
        open((String) browser.evaluate("(run => Sharing.link({...run, yaml: run.yaml.replace('seed: 1', 'seed: 2')}))"
                + "(playground.page.run.shareable(playground.time))"));
        browser.awaitText("#said", "This run differs from the one that was shared");
    }

    /** The choices of this recording are not those of its seed. */
    @Test
    void recordingStaysTheSameRunInItsLink() throws IOException {
        Scenario scenario = ScenarioYaml.read(
                "test", "{ until: 3s, cluster: { nodes: 3 }, network: { latency: { uniform: [20ms, 60ms] } } }");
        RunFile recording = RunFile.of(new ScenarioRun(scenario).run(Choices.seeded(scenario.seed() + 1)));
        openPlayground();
        openFile(Files.writeString(folder.resolve("other.run"), recording.toText()));
        Object times = browser.evaluate("playground.page.run.film.at");
        open(link());
        browser.await("playground.page.run.course.over");
        assertThat(browser.evaluate("playground.page.run.film.at")).isEqualTo(times);
    }
}

package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.files.BundledScenarios;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

/**
 * Checks that the playground stays responsive, shows only true statements and fits the screen, whatever a visitor does.
 */
class NeverMisleadsIT extends PlaygroundFixture {
    private void openWithRandomVisitor() {
        openPlayground();
        load("/random-visitor.js");
    }

    /**
     * A hang ends at the browser's limit for scripts. {@code -Dregente.seed=N} draws other scenarios and controls, and
     * {@code -Dregente.long=true} opens all scenarios.
     */
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // all scenarios take minutes, and each has the browser's limit
    void randomControlsBreakNoScenario() {
        int presses = Boolean.getBoolean("regente.long") ? 40 : 3;
        Random seeds = new Random(Long.getLong("regente.seed", 1));
        browser.emulateViewport(700, 560); // a small picture is drawn faster
        openWithRandomVisitor();
        List<String> names = new ArrayList<>(BundledScenarios.names());
        if (!Boolean.getBoolean("regente.long")) {
            Collections.shuffle(names, seeds);
            names = names.subList(0, 10);
            // its messages circle without a pause: 50,000 events, which take seconds to compute
            browser.executeScript(
                    "const all = playground.page.dialogs.bundled, name = 'an-orphan-token-circles-for-ever';"
                            + "all[name] = all[name].replace('latency: 1ms', 'latency: 20ms')");
        }
        SoftAssertions all = new SoftAssertions();
        for (String name : names) {
            all.assertThat(visit(name, seeds, presses)).as(name).isEmpty();
        }
        all.assertThat(visit("", seeds, 5 * presses)).as("the first cluster").isEmpty();
        all.assertAll();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    private List<?> visit(String name, Random seeds, int presses) {
        return (List<?>) browser.evaluate(
                "randomVisitor.visit('%s', %d, %d)".formatted(name, 1 + seeds.nextInt(1 << 30), presses));
    }

    @Test
    void nextAtEndOfScenarioStaysThere() {
        openPlayground();
        scenario("a-partition-makes-two-leaders");
        showAt("page.run.film.end");
        browser.pressKeys(Keys.PAGE_DOWN, Keys.PAGE_DOWN, Keys.PAGE_DOWN);
        browser.awaitText("#said", "The run is over.");
        assertThat(browser.evaluate("playground.time === playground.page.run.film.end"))
                .isEqualTo(true);
    }

    @Test
    void captionsAndThoughtsAreTrueAtEachMoment() {
        openWithRandomVisitor();
        readAfterEach("leave 5; leave 1; crash 4");
        readAfterEach("leave 2; crash 5; join 2; restart 5");
        readAfterEach("crash 5; crash 4; crash 3; restart 3; restart 5; pause 5");
    }

    private void readAfterEach(String actions) {
        browser.evaluate("playground.page.openOwn()");
        for (String action : actions.split("; ")) {
            String[] words = action.split(" ");
            browser.evaluate(
                    "playground.page.actions.change('kill', [{do: '%s', what: %s}])".formatted(words[0], words[1]));
            computeAhead(2500);
            assertThat((List<?>) browser.evaluate("randomVisitor.readOn()"))
                    .as("%s of %s", action, actions)
                    .isEmpty();
            assertThat(browser.readText("#said")).isEmpty();
            showAt("page.run.film.end");
        }
    }

    @Test
    void onlyALeaseIsDrawnAsOne() {
        openPlayground();
        for (String level : List.of("classic", "tokens", "leased")) {
            setOptionAndWait("level", level);
            killAndPlay(5, 100);
            assertThat(browser.evaluate("playground.page.nodesAt(playground.time)[4].arcs.map(arc => arc.lease)"))
                    .as(level)
                    .isEqualTo(level.equals("leased") ? List.of(true) : List.of());
            playUntil("playground.leaders.join() === '4'");
            assertThat(browser.evaluate("playground.page.nodesAt(playground.time)[3].arcs.some(arc => arc.lease)"))
                    .as(level)
                    .isEqualTo(level.equals("leased"));
        }
    }

    private void killAndPlay(int node, int millis) {
        browser.click("[data-node='" + node + "']");
        choose("Kill it");
        computeAhead(millis);
        showAt("page.time + " + millis);
    }

    @Test
    void captionSaysWhyNobodyCanLead() {
        openPlayground();
        killAndPlay(5, 100);
        killAndPlay(4, 100);
        assertThat(browser.readText("#caption")).contains("Watch how").doesNotContain("no majority");
        killAndPlay(3, 12_000);
        assertThat(browser.readText("#why")).contains("2 of 5 voters running is no majority: a leader needs 3.");
        assertThat(browser.readText("#tries")).isEqualTo("Now start node 3 again.");
        browser.saveScreenshot("no-majority");
        browser.click("[data-node='3']");
        choose("Start it again");
        assertThat(browser.readText("#why")).doesNotContain("no majority");
        playUntil("playground.leaders.length === 1");
        browser.evaluate("playground.page.actions.cut([[1, 2], [1, 3]])");
        playUntil("playground.leaders.length === 0");
        assertThat(browser.readText("#why")).contains("No side has more than 2 of 5 voters");

        setOptionAndWait("algorithm", "database");
        killAndPlay(5, 3000);
        assertThat(browser.readText("#caption")).contains("Without the database", "Now start node 5 again.");
    }

    @Test
    void moveHappensAtTheMomentShown() {
        openPlayground();
        setOptionAndWait("level", "classic");
        computeAhead(2500);
        showAt("1897");
        browser.click("[data-node='5']");
        choose("Kill it");
        assertThat(browser.evaluateLong("playground.page.story.find(each => each.kind === 'down').at"))
                .isEqualTo(1_897_000_000L);
        assertThat(browser.readText("#why")).startsWith("Node 5 crashes.");
    }

    @Test
    void delayOutlastsAnotherMoveBeforeTheNextEvent() {
        openPlayground();
        playUntil("page.run.film.underWay(page.time).length > 0");
        browser.evaluate(
                "(page => page.actions.fates(page.run.film.underWay(page.time)[0])[1].how())(playground.page)");
        killAndPlay(1, 0);
        assertThat(browser.evaluate("playground.page.run.course.choices.map(each => each.split(' ')[1])"))
                .isEqualTo(List.of("wait", "delay", "crash"));
    }

    /** The texts that their box cuts off, and the controls that leave the window. */
    private Object cutLabels() {
        browser.awaitFrame();
        return browser.evaluate("""
                [...document.querySelectorAll('h1, label span, button:not(.node), select, output, #book-said')].filter(each => {
                  const box = each.getBoundingClientRect();
                  if (!box.height) return false;
                  const pen = document.createElement('canvas').getContext('2d'), style = getComputedStyle(each);
                  pen.font = style.fontSize + ' ' + style.fontFamily;
                  const needed = each.matches('select') ? pen.measureText(each.selectedOptions[0].text).width + 28 : each.scrollWidth;
                  return needed > box.width + 1 || box.right > innerWidth;
                }).map(each => each.name || each.textContent)""");
    }

    @ParameterizedTest
    @MethodSource("layoutLanguages")
    void projectorShowsEveryPanelAndWholeLabels(String language) {
        browser.emulateViewport(1024, 768);
        openPlayground("?lang=" + language);
        browser.evaluate("playground.page.actions.change('kill', [{do: 'crash', what: 5}])");
        playUntil("playground.leaders.join() === '4'");
        browser.saveScreenshot("projector-" + language);
        assertThat(List.of("#rule", "#terms", "#legend", "#story", "#stage", "#timeline"))
                .allMatch(browser::isInsideWindow);
        assertThat(cutLabels()).isEqualTo(List.of());
        assertThat(browser.findAccessibilityViolations()).isEmpty();

        browser.click("#to-textbook");
        for (Object preset : (List<?>) browser.evaluate("Object.keys(Exercise.PRESETS)")) {
            browser.click("#textbook [name=preset] option[value='" + preset + "']");
            browser.await("!playground.page.textbook.busy");
            browser.executeScript("Sharing.save = () => {}; playground.page.textbook.commands.scenario()");
            browser.saveScreenshot("projector-" + preset + "-" + language);
            assertThat(cutLabels()).as("%s", preset).isEqualTo(List.of());
        }
    }

    @Test
    void databaseShowsItsRowAndLeasesAndTimeoutsShrink() {
        browser.emulateViewport(1280, 720);
        openPlayground();
        scenario("two-servers-and-a-database");
        String arc =
                "(arc => (arc.lease ? 100 : 0) + Math.floor(100 * arc.share))(playground.page.nodesAt(playground.time)[%d].arcs[0])";
        showAt("2950");
        assertThat(browser.readText("#rule")).contains("row", "No votes").doesNotContain("majority");
        assertThat(browser.readText("[data-node='3'].database"))
                .containsPattern("row: node 1, term 1\n(1.0|0.\\d) s left");
        assertThat(browser.evaluateLong(arc.formatted(1)))
                .as("the follower's timeout")
                .isBetween(50L, 99L);
        long lease = browser.evaluateLong(arc.formatted(0));
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.saveScreenshot("database");
        showAt("3500");
        assertThat(browser.evaluateLong(arc.formatted(0)))
                .as("the dead leader's lease")
                .isBetween(101L, lease - 40);
        browser.saveScreenshot("database-waits");
        showAt("4500");
        assertThat(browser.readText("[data-node='3']")).contains("row: node 2, term 2");
        showAt("13100");
        assertThat(browser.readText("#why")).contains("The database crashes");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** The elements that leave the window sideways, or on a desktop at all, and texts in a column of a few letters. */
    private Object misplaced() {
        browser.awaitFrame();
        return browser.evaluate(
                "[...document.querySelectorAll('header h1, header select, nav button, #theatre p, #stage [data-node] *, #choices,"
                        + " footer button, #said, #timeline, #story, dialog[open]')].filter(each => {"
                        + " const box = each.getBoundingClientRect(), letters = each.textContent.length;"
                        + " return box.height > 0 && (box.left < 0 || box.right > innerWidth + 1 || box.top < 0 && !scrollY"
                        + " || innerWidth > 700 && box.bottom > innerHeight + 1 || letters > 8 && box.width < 60 && box.height > 40);"
                        + " }).map(each => each.id || each.textContent)");
    }

    /** In a ring and a star, whole and split, whichever node leads. Up to five nodes show all notes, but for a small star. */
    @ParameterizedTest
    @MethodSource("layoutLanguages")
    void nothingOnTheStageCoversANote(String language) {
        openPlayground("?lang=" + language);
        load("/covered-notes.js");
        for (int[] size : new int[][] {{1280, 720}, {1920, 1080}, {375, 667}, {390, 844}, {667, 375}, {844, 390}}) {
            browser.emulateViewport(size[0], size[1]);
            assertThat((List<?>) browser.evaluate("coveredNotes()"))
                    .as("%d x %d", size[0], size[1])
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"en, desktop", "pt, desktop", "en, phone", "pt, phone", "en, sideways", "pt, sideways"})
    void everythingFitsTheScreen(String language, String device) {
        if (device.equals("phone")) {
            browser.emulatePhone(375, 667);
        } else if (device.equals("sideways")) {
            browser.emulatePhone(667, 375);
        } else {
            browser.emulateViewport(1280, 720);
        }
        String name = device + "-" + language;
        openPlayground("?lang=" + language);
        browser.awaitText("#purpose", language.equals("en") ? "elects a leader so that" : "elege um líder para que");
        assertThat(List.of("#purpose", "#says", "#stage", "#play")).allMatch(browser::isInsideWindow);
        if (!device.equals("phone")) { // upright, it begins at the lower edge
            assertThat(browser.isInsideWindow("#timeline")).isTrue();
        }
        assertThat(misplaced()).isEqualTo(List.of());
        browser.saveScreenshot("first-" + name);
        setOption("algorithm", "database"); // it has the longest name
        browser.await("!!document.querySelector('.database') && playground.leaders.length === 1");
        assertThat(misplaced()).isEqualTo(List.of());
        assertThat(browser.countElements(".crowded")).as("notes without room").isZero();
        browser.saveScreenshot("database-" + name);

        challenge("two-leaders", ":");
        browser.evaluate("playground.page.actions.change('kill', [{do: 'crash', what: 4}])");
        browser.evaluate("playground.page.actions.cut([[1, 2]])");
        browser.await("!playground.page.changing && playground.page.run.course.over");
        redraw();
        browser.awaitText("#tries", language.equals("en") ? "Press Play" : "Aperte Continuar");
        assertThat(browser.readText("#play")).isEqualTo(language.equals("en") ? "Play" : "Continuar");
        browser.evaluate(
                "playground.page.chapter(1), playground.page.say(playground.page.words.elsewhere), playground.page.play(false)");
        assertThat(misplaced()).isEqualTo(List.of());
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.saveScreenshot("challenge-" + name);
        assertThat(List.of("#tries", "#stage")).allMatch(browser::isInsideWindow);

        scenario("two-changes-of-members-elect-two-leaders");
        showAt("4500");
        browser.click("[data-node='3']");
        assertThat(misplaced()).isEqualTo(List.of());
        assertThat(browser.isTooWide()).isFalse();
        browser.saveScreenshot("menu-" + name);
    }
}

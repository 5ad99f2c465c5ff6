package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.page.Browser;
import dev.regente.sim.cli.SimCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives each test the playground as a new visitor finds it, and offers a visitor's actions. Automatic playback is
 * off, so a test acts at the same moment of a run on any machine, and the browser draws few frames.
 */
@Tag("browser")
abstract class PlaygroundFixture {
    @TempDir
    static Path folder;

    Browser browser;

    @BeforeEach
    void visit() {
        browser = Browser.resumeSession("en", isLoaded());
        browser.resizeWindow(1440, 900);
        browser.reduceMotion(true);
    }

    /** The browser cannot clear the storage of files, in which the page keeps its language. */
    @AfterEach
    void forget() {
        browser.evaluate("window.visits?.end()");
        browser.executeScript("if (location.protocol === 'file:') localStorage.clear()");
    }

    /** The languages in which layouts are measured. Portuguese has the longer texts; {@code -Dregente.long=true} adds English. */
    static List<String> layoutLanguages() {
        return Boolean.getBoolean("regente.long") ? List.of("en", "pt") : List.of("pt");
    }

    /** The file that {@code sim playground} writes, made once. */
    static String page() {
        Path file = folder.resolve("playground.html");
        if (!Files.exists(file)) {
            assertThat(SimCommand.createCommandLine().execute("playground", "--out", file.toString()))
                    .isZero();
        }
        return file.toUri().toString();
    }

    private static String isLoaded() {
        return "!!window.visits && location.href.split(/[?#]/)[0] === '"
                + folder.resolve("playground.html").toUri() + "'";
    }

    /** Shows the playground as it begins. If it is loaded already, it only starts over, which is much faster. */
    void openPlayground() {
        openPlayground("");
    }

    /** The query is empty or begins with "?". */
    void openPlayground(String query) {
        if (Boolean.TRUE.equals(browser.evaluate(isLoaded()))) {
            browser.evaluate("visits.end()");
            browser.executeScript("visits.begin(arguments[0])", query);
            awaitReady();
        } else {
            open(page() + query);
        }
    }

    /** Loads a page, for tests of what happens when it loads. */
    void open(String url) {
        browser.open("about:blank"); // the same address again would be a reload, which keeps the run
        browser.open(url);
        awaitReady();
    }

    void awaitReady() {
        browser.await("!!window.playground && (playground.ready || !!playground.failed)");
        assertThat(browser.evaluate("playground.failed || null")).isNull();
        load("/visits.js");
        redraw();
    }

    /** Runs a script of the test resources on the page. */
    void load(String resource) {
        try (InputStream script = PlaygroundFixture.class.getResourceAsStream(resource)) {
            browser.executeScript(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the page keep in {@code saved} what it would hand to the browser: files by name, and copied text as {@code link}. */
    void interceptSaving() {
        browser.executeScript(
                "window.saved = {}; Sharing.save = (name, text) => { saved[name] = text; }; Sharing.copy = text => { saved.link = text; }");
    }

    /** Brings the page up to date, as its next frame would. */
    void redraw() {
        browser.evaluate("playground.page.frame(0)");
    }

    /** Sets an option at the top of the page. */
    void setOption(String name, String value) {
        browser.executeScript(
                "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event('change', {bubbles: true}))",
                browser.find("#setup [name=" + name + "]"),
                value);
    }

    void setOptionAndWait(String name, String value) {
        setOption(name, value);
        browser.evaluate("playground.page.choosing");
        redraw();
    }

    /** Pauses the picture, so that nothing moves before it is clicked. */
    void pause() {
        browser.evaluate("playground.page.play(false)");
    }

    /** Clicks a button of the open panel, and waits until the run has changed. */
    void choose(String text) {
        assertThat(browser.evaluate(
                        "(button => !button ? document.getElementById('choices').innerText : !button.click())("
                                + "[...document.querySelectorAll('#choices button')].find(each => each.textContent === '"
                                + text
                                + "'))"))
                .isEqualTo(true);
        browser.await("!playground.page.changing");
        redraw();
    }

    /** Returns the nodes that this element covers. */
    String nodesBehind(String css) {
        return (String) browser.evaluate("(box => [...document.querySelectorAll('#stage [data-node]')].filter(node => {"
                + " const each = node.getBoundingClientRect(); return Math.min(each.right, box.right) > Math.max(each.left, box.left)"
                + " && Math.min(each.bottom, box.bottom) > Math.max(each.top, box.top); }).map(node => node.dataset.node).join())"
                + "(document.querySelector('" + css + "').getBoundingClientRect())");
    }

    /** Waits until the story of the whole run contains this text. */
    void awaitWholeStory(String text) {
        browser.await("(playground.page.seek(playground.page.run.film.end),"
                + " document.getElementById('story').innerText.includes('" + text + "'))");
    }

    /** Plays frame by frame, without waiting between them, and pauses at the first in which an expression is true. */
    void playUntil(String expression) {
        browser.await("""
                (async page => {
                  page.play(false);
                  for (let i = 0; i < 100 && !(%1$s); i++) {
                    page.play(true);
                    page.frame(100);
                    page.play(false);
                    await page.run.working;
                  }
                  page.frame(0);
                  return !!(%1$s);
                })(playground.page)""".formatted(expression));
    }

    /** Opens a challenge, and waits until it shows its task. */
    void challenge(String name, String task) {
        scenario(name);
        browser.awaitText("#tries", task);
    }

    /** Opens a scenario of the dialog, and waits until it is computed. */
    void scenario(String name) {
        browser.click("[data-do='scenarios']");
        browser.click("[data-name='" + name + "']");
        browser.await("!document.querySelector('dialog[open]') && playground.page.run.course.over");
        redraw();
    }

    /** Opens a file with the dialog of scenarios. */
    void openFile(Path file) {
        browser.click("[data-do='scenarios']");
        browser.find("#scenarios input[type=file]").sendKeys(file.toString());
        browser.await(
                "!document.querySelector('dialog[open]')"
                        + " || !['', playground.page.words.busy].includes(document.querySelector('#scenarios .bad').textContent)");
        assertThat(browser.readText("dialog[open] .bad")).isEmpty();
        redraw();
    }

    /** Shows a moment that has been computed. */
    void showAt(String time) {
        browser.evaluate("(page => { page.play(false); page.run.course.shown = page.time = " + time
                + "; page.tell(); page.show(); })(playground.page)");
    }

    /** Computes the run up to this many milliseconds after the moment shown. */
    void computeAhead(int millis) {
        browser.await("(page => page.run.film.end > page.time + " + millis
                + " || page.run.course.over || page.run.ahead(page.run.film.end).then(() => false))(playground.page)");
    }

    /** Returns the choices at the top of the page. */
    String header() {
        return (String) browser.evaluate("[...setup.elements].filter(each => each.checkVisibility())"
                + ".map(each => each.selectedOptions[0].text).join(' / ')");
    }

    void kill(int node) {
        browser.click("[data-node='" + node + "']");
        choose("Kill it");
    }
}

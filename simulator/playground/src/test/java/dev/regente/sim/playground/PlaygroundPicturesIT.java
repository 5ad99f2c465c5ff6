package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.cli.SimCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes the manual's pictures of the playground and the viewer, for {@code .ci/pictures}. */
@EnabledIfSystemProperty(named = "regente.pictures", matches = ".+")
class PlaygroundPicturesIT extends PlaygroundFixture {
    @ParameterizedTest
    @CsvSource({"en, playground", "pt, playground.pt-BR"})
    void newLeaderAfterCrash(String language, String name) {
        browser.emulateViewport(1280, 800);
        openPlayground("?lang=" + language);
        computeAhead(2000);
        showAt("1500");
        browser.evaluate("playground.page.actions.change('kill', [{do: 'crash', what: 5}])");
        computeAhead(4000);
        // no message is in transit, so none covers a label
        showAt("page.run.film.at.find(time => time > page.run.film.reigns.at(-1).from + 300"
                + " && !page.run.film.underWay(time + 40).length) + 40");
        browser.await("playground.page.run.course.shown >= playground.time");
        browser.awaitText("[data-node='4'].crowned", "4");
        browser.saveScreenshot(name);
    }

    @ParameterizedTest
    @CsvSource({"en, exercise", "pt, exercise.pt-BR"})
    void textbookExercise(String language, String name) {
        browser.emulateViewport(1280, 800);
        openPlayground("?lang=" + language);
        browser.click("#to-textbook");
        for (int step = 0; step < 2; step++) {
            browser.await("!playground.page.textbook.busy");
            browser.click("#textbook [data-act=next]");
        }
        browser.await("!playground.page.textbook.busy");
        browser.saveScreenshot(name);
    }

    @Test
    void database() {
        browser.emulateViewport(1280, 720);
        openPlayground();
        scenario("two-servers-and-a-database");
        showAt("3400");
        browser.awaitText("[data-node='3']", "left");
        browser.saveScreenshot("lease-store");
    }

    @Test
    void storyOfSplitBrain() {
        Path html = folder.resolve("split.html");
        assertThat(SimCommand.createCommandLine()
                        .execute("run", "a-partition-makes-two-leaders", "--html", html.toString()))
                .isZero();
        browser.emulateViewport(1280, 760);
        browser.open(html.toUri().toString());
        browser.await("!!window.regente && regente.ready");
        browser.click("#chapters .two-leaders");
        browser.awaitText("#says", "two leaders");
        browser.await("document.querySelectorAll('.crowned').length === 2");
        browser.saveScreenshot("viewer");
    }
}

package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One short path through the playground: a run is changed, saved and opened again, and an old link opens. */
class PlaygroundTourIT extends PlaygroundFixture {
    @Test
    void runOutlastsOtherSettingsAScenarioAReloadAndItsSavedPage() throws IOException {
        openPlayground();
        kill(5);
        Object moves = browser.evaluate("playground.page.run.course.choices");
        Path saved = Files.writeString(folder.resolve("kept.html"), (String) browser.evaluate("playground.file()"));
        List<Runnable> detours = List.of(() -> setOptionAndWait("level", "classic"), () -> scenario("minority-leader"));
        for (Runnable detour : detours) {
            detour.run();
            assertThat(browser.evaluate("playground.page.run.course.choices")).isEqualTo(List.of());
            browser.click("#undo");
            redraw();
            assertThat(header()).isEqualTo("Bully / majority, lease / 5 / 20 to 60 ms / none");
            assertThat(browser.evaluate("playground.page.run.course.choices")).isEqualTo(moves);
        }
        playUntil("playground.leaders.join() === '4'");
        browser.reload();
        awaitReady();
        assertThat(browser.evaluate("playground.page.run.course.choices")).isEqualTo(moves);

        scenario("minority-leader");
        browser.click("[data-do='scenarios']");
        browser.click("[data-name=own]");
        browser.awaitText("h1", "Regente");
        browser.await("!document.querySelector('dialog[open]')");
        openFile(saved);
        assertThat(browser.evaluate("playground.page.run.course.choices")).isEqualTo(moves);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** Its scenario has a key that no longer exists. */
    @Test
    void linkOfAnEarlierReleaseOpensAndSaysThatItsRunMayDiffer() throws IOException {
        open(page()
                + Files.readString(Path.of("src/test/resources/released/0.14/link.txt"))
                        .strip());
        assertThat(header()).isEqualTo("Ring / none (textbook) / 7 / 20 to 60 ms / none");
        assertThat(browser.evaluate("playground.node(7).up")).isEqualTo(false);
        assertThat(browser.readText("#said")).contains("Regente 0.14 or earlier", "may give another run");
    }
}

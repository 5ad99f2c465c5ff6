package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.page.Browser;
import dev.regente.sim.cli.SimCommand;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Measures the simulator in a browser, as docs/benchmarks/README.md says. Needs an idle machine. */
@Tag("browser")
@EnabledIfSystemProperty(named = "regente.long", matches = "true")
class BrowserSpeedIT {
    @Test
    void heartbeatsAreCountedAsOnTheJvm() throws IOException {
        Browser browser = SameRunsIT.engineIn(Browser.startFreshSession("en"));
        for (int nodes : new int[] {100, 10_000}) {
            double best = 0;
            for (int i = 0; i < 4; i++) { // the first rounds are slower, because the browser still compiles
                JsonNode run = new ObjectMapper().readTree((String)
                        browser.executeScript("return regenteEngine.speed(arguments[0])", "" + nodes));
                best = Math.max(
                        best,
                        run.get("events").asDouble() * 1e3 / run.get("nanos").asDouble());
            }
            System.out.printf("heartbeats, %,d nodes: %.2f million events a second%n", nodes, best);
            assertThat(best).isPositive();
        }
    }

    /** A large cluster plays as fast as time passes, if the simulator and the picture keep up. */
    @Test
    void largeClustersPlayInRealTime(@TempDir Path folder) {
        Path page = folder.resolve("playground.html");
        SimCommand.createCommandLine().execute("playground", "--out", page.toString());
        Browser browser = Browser.startFreshSession("en");
        double share = 1;
        for (int nodes = 100; nodes <= 500 && share > 0.9; nodes += 100) {
            browser.open(page.toUri().toString());
            browser.await("!!window.playground && playground.ready");
            browser.evaluate("(page => { window.opened = page.open({yaml: Setup.own({nodes: " + nodes
                    + "})}).then(() => { window.isOpen = true; }); })"
                    + "(playground.page)");
            browser.await("window.isOpen && playground.page.run.film.nodes.length === " + nodes);
            browser.evaluate("playground.page.play(true)");
            playedShare(browser, 5); // at first the simulator also prepares the way back
            share = playedShare(browser, 10);
            System.out.printf("%d nodes: %.2f seconds of the run a second%n", nodes, share);
        }
    }

    /** Waits for some seconds, and returns how many seconds of the run were shown in each. */
    private static double playedShare(Browser browser, int seconds) {
        browser.evaluate("window.begin = [performance.now(), playground.time]");
        browser.await("performance.now() - begin[0] > " + seconds * 1000);
        return ((Number) browser.evaluate("(playground.time - begin[1]) / (performance.now() - begin[0])"))
                .doubleValue();
    }
}

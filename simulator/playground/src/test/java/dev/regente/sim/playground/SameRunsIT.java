package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.page.Browser;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.live.InteractiveRunSession;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A browser and a JVM run the same scenario to the same fingerprint. */
@Tag("browser")
class SameRunsIT {
    /** Skewed latencies and doubled messages: with the browser's own functions these draws would differ in the last bit. */
    private static final String CURVED = """
            name: curved
            until: 20s
            cluster: { algorithm: ring, safety: leased, nodes: 5 }
            network: { latency: { lognormal: { median: 3ms, p99: 80ms } }, loss: 1%, duplicate: 1% }
            storage: { sync: { exponential: 2ms } }
            faults: [{ at: 5s, crash: leader, for: 3s }, { at: 12s, partition: [[1, 2], [3, 4, 5]], for: 2s }]
            """;

    /** Loads the compiled simulator into an empty page. */
    static Browser engineIn(Browser browser) throws IOException {
        try (InputStream script = BrowserEngine.class.getResourceAsStream("engine.js")) {
            browser.open("about:blank");
            browser.executeScript(
                    "(0, eval)(arguments[0]); main([])", new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
        return browser;
    }

    @Test
    void bundledScenariosHaveTheSameFingerprintsInABrowser() throws IOException {
        Map<String, String> scenarios = new TreeMap<>(Map.of("curved", CURVED));
        BundledScenarios.names()
                .forEach(name -> scenarios.put(name, BundledScenarios.find(name).orElseThrow()));
        Map<String, String> expected = new TreeMap<>();
        scenarios.forEach((name, yaml) -> expected.put(
                name,
                new ScenarioRun(ScenarioYaml.read(name, yaml))
                        .run()
                        .fingerprint()
                        .toString()));
        Object found = engineIn(Browser.startFreshSession("en"))
                .executeScript(
                        "return Object.fromEntries(Object.entries(arguments[0]).map(([name, yaml]) =>"
                                + " [name, JSON.parse(regenteEngine.fingerprint(yaml)).fingerprint]));",
                        scenarios);
        assertThat(found).isEqualTo(expected);
    }

    /** Errors have the same text and the same position. */
    @Test
    void scenarioTextIsReadTheSameInABrowser() throws IOException {
        List<String> texts = List.of(
                "name: \"Eleição 👩‍👧\"\ncluster: { nodes: 3 }\n",
                "name: a\nsede: 4\n",
                "name: [\n",
                "name: x\n\tseed: 2\n",
                "name: x\0\n",
                "until: 5 minutes\n",
                "faults:\n  - { at: 1s, crash: 9 }\n",
                "system: sales\n");
        Browser browser = engineIn(Browser.startFreshSession("en"));
        assertThat(browser.executeScript("return arguments[0].map(text => regenteEngine.describe(text))", texts))
                .isEqualTo(texts.stream().map(InteractiveRunSession::describe).toList());
    }
}

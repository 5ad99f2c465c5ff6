package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.algorithm.SimulatedAlgorithm;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The pages name algorithms and scenarios in several scripts; a new one must be in all of them. */
class PlaygroundAlgorithmsTest {

    /** Returns the strings of the static list of this name in a script. */
    private static List<String> list(String script, String name) {
        Matcher list = Pattern.compile("static " + name + " = (?:new Set\\()?\\[([^]]*)]")
                .matcher(ViewerPage.readResource(script));
        assertThat(list.find()).as("%s in %s", name, script).isTrue();
        return Pattern.compile("\"([^\"]+)\"")
                .matcher(list.group(1))
                .results()
                .map(text -> text.group(1))
                .toList();
    }

    @Test
    void playgroundOffersEveryAlgorithmInBothLanguages() {
        List<String> others = list("playground-setup.js", "ALL");
        List<String> rings = list("playground-setup.js", "RINGS");
        String words = ViewerPage.readResource("playground-words.js");
        assertThat(AlgorithmCatalog.listBuiltInAlgorithms())
                .isNotEmpty()
                .extracting(SimulatedAlgorithm::name)
                .allSatisfy(name -> {
                    assertThat(others.contains(name) || rings.contains(name)).isTrue();
                    assertThat(Pattern.compile("^    \"?" + Pattern.quote(name) + "\"?: \\[", Pattern.MULTILINE)
                                    .matcher(words)
                                    .results())
                            .hasSize(2);
                });
    }

    @Test
    void everyBundledScenarioHasAPortugueseTitle() {
        String titles = ViewerPage.readResource("scenario-titles.js");
        assertThat(BundledScenarios.names()).isNotEmpty().allSatisfy(name -> {
            String yaml = BundledScenarios.find(name).orElseThrow();
            assertThat(titles)
                    .containsPattern("\n    \""
                            + Pattern.quote(ScenarioYaml.read(name, yaml).name()) + "\": \"\\p{Lu}");
        });
    }

    @Test
    void storyTreatsEveryRingOfThePlaygroundAsARing() {
        assertThat(list("story.js", "RINGS")).containsAll(list("playground-setup.js", "RINGS"));
    }
}

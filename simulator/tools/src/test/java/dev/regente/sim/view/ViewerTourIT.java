package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** One short path through the trace viewer. */
class ViewerTourIT extends ViewerFixture {
    @Test
    void stepsFiltersAndSearchAgreeWithTheTraceInBothLanguages() throws IOException {
        List<JsonNode> lines = open("a-partition-makes-two-leaders");
        List<JsonNode> events = events(lines);
        JsonNode finding =
                lines.stream().filter(line -> line.has("violation")).findFirst().orElseThrow();

        assertThat(browser.evaluateLong("regente.selected"))
                .as("it opens where something was broken")
                .isEqualTo(finding.get("event").asLong());
        assertThat(browser.readText("#event"))
                .contains(
                        "n2 leads",
                        "timer ANSWER",
                        "Nodes 3, 4 and 5 have higher numbers, but did not answer.",
                        "one-leader-at-a-time");
        assertThat(browser.readText("#state")).contains("leader", "electing");
        browser.saveScreenshot("split");

        browser.pressKeys(Keys.HOME);
        assertThat(browser.readText("#event")).contains("n1 starts");
        browser.pressKeys(Keys.ARROW_RIGHT);
        assertThat(browser.readText("#event")).contains("n2 starts");
        browser.pressKeys("e");
        JsonNode first = events.stream()
                .filter(event -> event.path("notices").toString().contains("\"Elected["))
                .findFirst()
                .orElseThrow();
        assertThat(browser.evaluateLong("regente.selected"))
                .isEqualTo(first.get("event").asLong());
        browser.pressKeys("v");
        assertThat(browser.evaluateLong("regente.selected"))
                .isEqualTo(finding.get("event").asLong());

        browser.replaceFieldText("#search", "COORDINATOR");
        long coordinators = events.stream()
                .filter(event -> event.findValuesAsText("type").contains("COORDINATOR"))
                .count();
        browser.await("regente.visible === " + coordinators);
        assertThat(browser.readText("#found"))
                .isEqualTo(
                        coordinators + " of " + String.format(java.util.Locale.ROOT, "%,d", events.size()) + " events");
        assertThat(browser.readText("#rows")).contains("COORDINATOR");
        browser.pressKeys(Keys.ENTER);
        browser.pressKeys(Keys.ESCAPE);
        browser.await("regente.visible === regente.size");

        browser.click("#filter-kinds summary");
        browser.click("#filter-kinds input[data-name=received]");
        long others = events.stream()
                .filter(event -> !event.get("kind").asText().equals("received"))
                .count();
        assertThat(browser.evaluateLong("regente.visible")).isEqualTo(others);
        browser.click("#filter-kinds input[data-name=received]");
        browser.click("#picture");
        browser.pressKeys("1");
        assertThat(browser.evaluateLong("regente.visible"))
                .isEqualTo(events.stream()
                        .filter(event -> event.path("node").asInt() != 1)
                        .count());
        browser.pressKeys("1");

        browser.evaluate("regente.select(" + finding.get("event") + ")");
        browser.pressKeys("l");
        assertThat(browser.evaluate("regente.language")).isEqualTo("pt");
        assertThat(browser.readText("#event"))
                .contains(
                        "n2 lidera",
                        "temporizador ANSWER",
                        "Os nós 3, 4 e 5 têm números maiores, mas não responderam.",
                        "fora das hipóteses");
        assertThat(browser.readText("header")).contains("nós", "semente", "English");
        browser.pressKeys("l");
        assertThat(browser.readText("header")).contains("Português");
        browser.pressKeys("?");
        assertThat(browser.readText("#help")).contains("next, previous election");
        browser.pressKeys(Keys.ESCAPE);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }
}

package dev.regente.sim.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.regente.sim.stats.Chart.Point;
import java.io.StringReader;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ChartTest {
    private static final List<Point> ONE = List.of(new Point(1, 1, 1));

    /** Returns the elements with this name; fails if the text is not XML. */
    private static List<Element> elements(String svg, String name) throws Exception {
        NodeList found = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(svg)))
                .getElementsByTagName(name);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }

    private static List<String> texts(String svg) throws Exception {
        return elements(svg, "text").stream().map(Element::getTextContent).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 5, false, 0 1 2 3 4 5",
        "421, 993, false, 400 600 800 1000",
        "3, 100, false, 0 20 40 60 80 100",
        "-3, 4, false, -4 -2 0 2 4",
        "7, 7, false, 7 7.2 7.4 7.6 7.8 8",
        "0.05, 1, false, 0 0.2 0.4 0.6 0.8 1",
        "421, 993, true, 200 500 1000",
        "3, 4096, true, 10 100 1000",
        "0.002, 0.04, true, 0.002 0.005 0.01 0.02 0.05",
    })
    void ticksAreRoundAndEncloseTheNumbers(double least, double most, boolean logarithmic, String ticks) {
        ChartScale scale = ChartScale.of(DoubleStream.of(least, most).summaryStatistics(), logarithmic, 0, 100);
        assertThat(scale.ticks().stream().map(NumberFormatting::formatPlain)).containsExactly(ticks.split(" "));
        assertThat(scale.low()).isLessThanOrEqualTo(least);
        assertThat(scale.high()).isGreaterThanOrEqualTo(most);
        assertThat(scale.toPixel(scale.low())).isZero();
        assertThat(scale.toPixel(scale.high())).isEqualTo(100);
    }

    /** A paper may be printed in grey: then only markers, fillings and dashes distinguish series. */
    @Test
    void seriesDifferWithoutColoursAndDoNotHideEachOther() {
        Chart chart = new Chart("", "x", "y").withCategories(List.of("one"));
        IntStream.range(0, 12).forEach(i -> chart.addJoinedPoints("s" + i, List.of(new Point(1, 1, 0.5))));
        String grey = chart.toSvg().replaceAll("#(?!fff)[0-9a-f]{6}", "grey");
        assertThat(Pattern.compile("(stroke-width=.*)/>")
                        .matcher(grey)
                        .results()
                        .map(each -> each.group(1)))
                .hasSize(24) // in the plot and in the legend
                .satisfies(styles -> assertThat(styles.stream().distinct()).hasSize(12));
        assertThat(Pattern.compile("d=\"M([0-9.]+) [0-9.]+(m.*grey)\"")
                        .matcher(grey)
                        .results())
                .filteredOn(
                        each -> each.group(2).startsWith("m") && each.group(2).contains("z"))
                .hasSize(24)
                .satisfies(markers -> {
                    assertThat(markers.stream().map(each -> each.group(2)).distinct())
                            .hasSize(12);
                    assertThat(markers.stream()
                                    .limit(12)
                                    .map(each -> each.group(1))
                                    .distinct())
                            .as("places")
                            .hasSize(12);
                });
        assertThatIllegalArgumentException()
                .isThrownBy(() -> chart.addLine("one more", ONE))
                .withMessageContaining("at most 12 series");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pointsOfAllSeriesLieAboveTheTicksOfTheirValues(boolean logarithmic) throws Exception {
        Chart chart = new Chart("", "x", "y").withLogarithmicAxes(logarithmic, false);
        IntStream.range(0, 3).forEach(i -> chart.addPoints("s" + i, List.of(new Point(10, i), new Point(50, i))));
        String svg = chart.toSvg();
        List<Double> ticks = elements(svg, "text").stream()
                .filter(text -> text.getTextContent().matches("10|50"))
                .map(text -> Double.valueOf(text.getAttribute("transform").replaceFirst("translate.([0-9.]+).*", "$1")))
                .toList();
        assertThat(Pattern.compile("M([0-9.]+) [0-9.]+m")
                        .matcher(svg)
                        .results()
                        .limit(6)
                        .map(marker -> Double.valueOf(marker.group(1))))
                .hasSize(6)
                .hasSameElementsAs(ticks);
    }

    @Test
    void textsStayTexts() throws Exception {
        String svg = new Chart("a < b & c", "<script>", "y")
                .withCategories(List.of("bully", "\"x\""))
                .addPoints("one", List.of(new Point(1, 1), new Point(2, 2)))
                .withProgramVersion("0.3.0+abc")
                .toSvg();
        assertThat(texts(svg))
                .contains("a < b & c", "<script>", "bully", "\"x\"")
                .doesNotContain("one");
        assertThat(elements(svg, "desc").get(0).getTextContent()).isEqualTo("Regente 0.3.0+abc");
    }

    @Test
    void logarithmicAxisNeedsNumbersAboveZero() {
        List<Point> fromZero = List.of(new Point(1, 0), new Point(2, 1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Chart("", "x", "y")
                        .addLine("l", fromZero)
                        .withLogarithmicAxes(false, true)
                        .toSvg())
                .withMessageContaining("a logarithmic axis needs numbers above 0, not 0");
        assertThat(new Chart("", "x", "y")
                        .addPoints("interval below 0", List.of(new Point(1, 1, 3)))
                        .withLogarithmicAxes(true, true)
                        .toSvg())
                .doesNotContain("NaN");
    }

    /** A label wider than its place would run into others or out of the picture. */
    @Test
    void longNamesFit() throws Exception {
        String name = "{ lognormal: { median: 5ms, p99: 40ms } }";
        String svg = new Chart("n".repeat(90), "x".repeat(90), "y".repeat(90))
                .withCategories(List.of(name, "1ms", "2ms"))
                .addPoints("a".repeat(90), ONE)
                .addPoints("b", ONE)
                .toSvg();
        assertThat(elements(svg, "text").stream().filter(each -> each.hasAttribute("textLength")))
                .hasSize(4);
        assertThat(elements(svg, "text").stream()
                        .filter(each -> each.getTextContent().equals(name))
                        .map(each -> each.getAttribute("transform")))
                .allMatch(transform -> transform.endsWith("rotate(-50)"));
    }
}

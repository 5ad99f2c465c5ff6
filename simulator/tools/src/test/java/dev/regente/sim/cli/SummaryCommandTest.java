package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.regente.sim.stats.SweepSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SummaryCommandTest extends CommandTest {
    private static final String ROWS = """
        {"i":0,"point":{"network.loss":"0%"},"seed":0,"held":true,"electionMessages":{"sent":10},"agreedAtMillis":null}
        {"i":1,"point":{"network.loss":"0%"},"seed":1,"held":true,"electionMessages":{"sent":12},"agreedAtMillis":5.5}
        {"i":2,"point":{"network.loss":"5%"},"seed":0,"held":false,"electionMessages":{"sent":20},"agreedAtMillis":7}
        {"i":3,"point":{"network.loss":"5%"},"seed":1,"held":true,"electionMessages":{"sent":30},"agreedAtMillis":9}
        """;

    @TempDir
    Path folder;

    @Test
    void everyPointIsSummarized() throws IOException {
        Path rows = Files.writeString(folder.resolve("rows.jsonl"), ROWS);
        Path svg = folder.resolve("sent.svg");
        assertThat(sim(
                        "summary",
                        rows.toString(),
                        "--metric",
                        "electionMessages.sent",
                        "--x",
                        "network.loss",
                        "--svg",
                        svg.toString()))
                .as(err.toString())
                .isZero();
        assertThat(out.toString().lines())
                .hasSize(3)
                .contains("network.loss=5%,electionMessages.sent,2,25,-38.531024,88.531024,7.0710678,25,30,30,20,30");
        assertThat(Files.readString(svg)).contains("</svg>");
        assertThat(err.toString()).contains("written: " + svg);
        assertThat(out.toString()).doesNotContain("written");
    }

    @Test
    void oneRunHasNoInterval() throws IOException {
        Path rows = Files.writeString(
                folder.resolve("rows.jsonl"), ROWS.lines().findFirst().orElseThrow());
        assertThat(sim("summary", rows.toString(), "--metric", "electionMessages.sent"))
                .isZero();
        assertThat(out.toString().lines().toList().get(1))
                .isEqualTo("network.loss=0%,electionMessages.sent,1,10,,,,10,10,10,10,10");
        assertThat(sim("summary", rows.toString(), "--metric", "electionMessages.sent", "--format", "latex"))
                .isZero();
        assertThat(out.toString()).contains(" & 1 & 10 & - & 10 & 10 ");
    }

    @Test
    void latexRowsOfAMetricHaveEqualDecimalPlaces() throws IOException {
        StringBuilder rows = new StringBuilder();
        for (String row : List.of("1 10", "1 10.1", "2 100", "2 300", "3 7", "3 7", "4 1.23456")) {
            rows.append("{\"point\":{\"cluster.nodes\":\"%s\"},\"agreedAtMillis\":%s}\n"
                    .formatted((Object[]) row.split(" ")));
        }
        Path file = Files.writeString(folder.resolve("rows.jsonl"), rows);
        assertThat(sim("summary", file.toString(), "--format=latex"))
                .as("%s", err)
                .isZero();
        assertThat(out.toString())
                .contains(
                        "& 10.05 & 9.41 to 10.69 &",
                        "& 200.00 & -1070.62 to 1470.62 &",
                        "& 2 & 7.00 &",
                        "& 1 & 1.23 & - &");
    }

    @Test
    void chartsShowDistributionsAndCategories() throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int i = 1; i <= 40; i++) {
            rows.append("{\"point\":{\"cluster.algorithm\":\"")
                    .append(i % 2 == 0 ? "dkr" : "franklin")
                    .append("\"},\"agreedAtMillis\":")
                    .append(i == 40 ? "null" : i * i)
                    .append("}\n");
        }
        Path file = Files.writeString(folder.resolve("rows.jsonl"), rows);
        String[] kinds = {"--cdf", "--cdf --log x", "--x cluster.algorithm", "--x cluster.algorithm --log y"};
        List<String> pictures = new ArrayList<>();
        for (String kind : kinds) {
            Path svg = folder.resolve("picture.svg");
            assertThat(sim(("summary " + file + " --metric agreedAtMillis --svg " + svg + " " + kind).split(" ")))
                    .as(err.toString())
                    .isZero();
            pictures.add(Files.readString(svg));
        }
        assertThat(pictures).doesNotHaveDuplicates().allMatch(svg -> svg.contains("</svg>"));
        assertThat(sim("summary", file.toString(), "--metric", "agreedAtMillis", "--svg", "x.svg"))
                .isEqualTo(2);
        assertThat(sim("summary", file.toString(), "--metric", "agreedAtMillis", "--cdf", "--svg", "x.PDF"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("--svg writes SVG, not x.PDF; name a file like figure.svg");
    }

    @Test
    void gridIsFilteredByValues() throws IOException {
        Path rows = Files.writeString(folder.resolve("rows.jsonl"), ROWS);
        String[] only = {"summary", rows.toString(), "--metric", "held", "--where", "network.loss=5%"};
        assertThat(sim(only)).as(err.toString()).isZero();
        assertThat(out.toString().lines()).hasSize(2).last().asString().startsWith("network.loss=5%,held,2,0.5,");
        only[5] = "network.loss=1%";
        assertThat(sim(only)).isEqualTo(2);
        assertThat(err.toString()).contains("no run has network.loss=1%: the values are 0%, 5%");
        only[5] = "loss=5%";
        assertThat(sim(only)).isEqualTo(2);
        assertThat(err.toString()).contains("no run has loss=5%: the axes are [network.loss]");
    }

    @Test
    void valuesGetTheNamesOfAPaper() throws IOException {
        String text = ROWS.replace("\"point\":{", "\"point\":{\"cluster.algorithm\":\"raft-like\",");
        Path rows = Files.writeString(
                folder.resolve("rows.jsonl"),
                text + text.replace("raft-like", "bully").replace("0%", "1%"));
        Path svg = folder.resolve("picture.svg");
        String[] words = {
            "summary",
            rows.toString(),
            "--metric=electionMessages.sent",
            "--format=latex",
            "--name=cluster.algorithm=raft-like=Raft & friends",
            "--x=network.loss",
            "--svg=" + svg
        };
        assertThat(sim(words)).as(err.toString()).isZero();
        assertThat(out.toString())
                .startsWith("\\begin{tabular}{lrrrrr}\n\\hline\nelection messages sent & runs & mean & ")
                .contains("\nRaft \\& friends, loss=5\\% & 2 & 25.0 & -38.5 to 88.5 & 25.0 & 30.0 \\\\\n")
                .contains("\nalgorithm=bully, loss=5\\% & 2 & ");
        assertThat(Files.readString(svg)).contains(">Raft &#38; friends<", ">algorithm=bully<");
        words[5] = "--x=cluster.algorithm";
        assertThat(sim(words)).as(err.toString()).isZero();
        assertThat(Files.readString(svg)).contains(">Raft &#38; friends<", ">bully<");
        words[4] = "--name=cluster.algorithm=raft=Raft";
        assertThat(sim(words)).isEqualTo(2);
        assertThat(err.toString()).contains("no run has cluster.algorithm=raft: the values are raft-like, bully");
        words[4] = "--name=cluster.algorithm=raft-like";
        assertThat(sim(words)).isEqualTo(2);
        assertThat(err.toString()).contains("--name must be AXIS=VALUE=NAME");
    }

    /** A dozen colours and markers can be told apart; with more, a reader would take one series for another. */
    @Test
    void chartWithTooManySeriesIsRefused() throws IOException {
        for (int series : new int[] {12, 13}) {
            StringBuilder rows = new StringBuilder();
            for (int i = 0; i < series; i++) {
                rows.append("{\"point\":{\"nodes\":\"3\",\"range\":\"" + i + "ms\"},\"events\":" + i + "}\n");
            }
            Path file = Files.writeString(folder.resolve("rows.jsonl"), rows);
            for (String kind : List.of("--x nodes", "--cdf")) {
                String svg = folder.resolve(series + ".svg").toString();
                assertThat(sim(("summary " + file + " --metric events --svg " + svg + " " + kind).split(" ")))
                        .as(err.toString())
                        .isEqualTo(series == 12 ? 0 : 2);
            }
        }
        assertThat(err.toString()).contains("at most 12 series; choose some with --where");
        assertThat(folder.resolve("13.svg")).doesNotExist();
    }

    /** Two successes in two runs give the interval from 0.34 to 1, and one in two that from 0.09 to 0.91. */
    @Test
    void chartGivesProportionsTheIntervalsOfTheTable() throws IOException {
        String svg = SweepSummary.of(Files.writeString(folder.resolve("rows.jsonl"), ROWS))
                .createMeanChart("held", "network.loss")
                .toSvg();

        List<Double> ends = Pattern.compile(" ([0-9.]+)h6m-3 0L[0-9.]+ ([0-9.]+)m")
                .matcher(svg)
                .results()
                .flatMap(bar -> Stream.of(bar.group(1), bar.group(2)))
                .map(Double::valueOf)
                .toList();
        double pixelsPerUnit = (ends.get(2) - ends.get(3)) / (0.9055 - 0.0945);
        assertThat(0.9055 + (ends.get(3) - ends.get(0)) / pixelsPerUnit).isCloseTo(0.3424, within(0.005));
        assertThat(0.9055 + (ends.get(3) - ends.get(1)) / pixelsPerUnit).isCloseTo(1, within(0.005));
    }

    @Test
    void proportionsHaveConfidenceIntervals() throws IOException {
        Path rows = Files.writeString(folder.resolve("rows.jsonl"), ROWS);
        assertThat(sim("summary", rows.toString(), "--metric", "held", "--format", "markdown"))
                .isZero();
        assertThat(out.toString()).contains("| network.loss=5% | held | 2 | 0.5 | 0.094531206 | 0.90546879 |");
    }

    /** A row has only the message types that were sent: three ELECTION messages in one of four runs are a mean of 0.75, not 3. */
    @Test
    void runsWithoutAMessageTypeCountAsZero() throws IOException {
        Path rows = Files.writeString(folder.resolve("rows.jsonl"), """
            {"i":0,"point":{"nodes":"3"},"seed":0,"held":true,"messages":{"ELECTION":{"sent":3}},"agreedAtMillis":4}
            {"i":1,"point":{"nodes":"3"},"seed":1,"held":true,"messages":{},"agreedAtMillis":null}
            {"i":2,"point":{"nodes":"3"},"seed":2,"held":true,"messages":{},"agreedAtMillis":null}
            {"i":3,"point":{"nodes":"3"},"seed":3,"held":true,"messages":{},"agreedAtMillis":null}
            {"i":4,"point":{"nodes":"5"},"seed":0,"held":true,"messages":{},"agreedAtMillis":null}
            """);
        assertThat(sim("summary", rows.toString())).as(err.toString()).isZero();
        assertThat(out.toString().lines())
                .anyMatch(line -> line.startsWith("nodes=3,messages.ELECTION.sent,4,0.75,"))
                .anyMatch(line -> line.startsWith("nodes=5,messages.ELECTION.sent,1,0,"))
                // a run without a value is not counted
                .anyMatch(line -> line.startsWith("nodes=3,agreedAtMillis,1,4,"))
                // and a point without any value keeps its row
                .contains("nodes=5,agreedAtMillis,0,,,,,,,,,");
        assertThat(err.toString())
                .contains("3 of 4 runs have no agreedAtMillis at nodes=3: the mean of the others is biased")
                .contains("1 of 1 runs have no agreedAtMillis at nodes=5");
        for (String kind : List.of("--x nodes", "--cdf")) {
            Path svg = folder.resolve("picture.svg");
            assertThat(sim(("summary " + rows + " --metric agreedAtMillis --svg " + svg + " " + kind).split(" ")))
                    .as(err.toString())
                    .isZero();
            assertThat(Files.readString(svg)).contains("</svg>");
        }
    }

    @Test
    void mistypedMetricIsNamedWithTheRightOne() throws IOException {
        Path rows = Files.writeString(folder.resolve("rows.jsonl"), "{\"timeToElectMillis\": 3.5}\n");
        assertThat(sim("summary", rows.toString(), "--metric", "timeToElectMilis"))
                .isEqualTo(2);
        assertThat(err.toString().strip())
                .isEqualTo("no run has a value of timeToElectMilis; did you mean \"timeToElectMillis\"?");
        Path part = Files.writeString(folder.resolve("s.1-of-2.shard"), "");
        assertThat(sim("summary", part.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("regente sim merge");
    }

    @Test
    void fileWithoutSweepRowsIsRejected() throws IOException {
        Path rows = Files.writeString(folder.resolve("rows.jsonl"), "no JSON\n");
        assertThat(sim("summary", rows.toString())).isEqualTo(2);
        assertThat(err.toString().strip())
                .isEqualTo("not a row of JSON: no JSON; give the .jsonl file that a sweep has written");
        assertThat(sim("summary", folder.resolve("none").toString())).isEqualTo(2);
        assertThat(err.toString()).contains("there is no file");
    }
}

package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the human-readable summary that {@code sim run} prints. */
class RunPrinterTest extends CommandTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster: { algorithm: bully }, faults: [{ at: 1s, crash: leader }]",
                "cluster: { algorithm: database }, workload: { app: register }",
                "cluster: { algorithm: ring, safety: classic, heartbeat: off }",
                "cluster: { nodes: 3, down: [2, 3] }"
            })
    void summaryHasNoRawValues(String keys) throws Exception {
        sim(
                "run",
                Files.writeString(directory.resolve("a.yaml"), "{ until: 3s, " + keys + " }")
                        .toString());
        assertThat(out.toString())
                .contains("elections won", " held")
                .doesNotContain("null", "{", "[", "=")
                .doesNotContainPattern("[a-z][A-Z]|\\.[0-9]*[1-9][0-9]{3}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        en | 1s, crash: leader         | all held
        en | 2990ms, crash: leader     | what was checked held; not judged: L1 (the run ends before the deadline, 12.190 s)
        en | 1s, jump-clock: 1, by: 1s | what was checked held; not judged: S2, L1 (outside the assumptions: clock-bound: a clock jumped)
        pt | 1s, jump-clock: 1, by: 1s | as verificações feitas passaram; sem avaliação: S2, L1 (a execução não cumpre a hipótese de relógios confiáveis: um relógio saltou)
        pt | 2990ms, crash: leader     | as verificações feitas passaram; sem avaliação: L1 (a execução termina antes do prazo, 12,190 s)
        """)
    void lastLineNamesTheGuaranteesThatWereNotJudged(String language, String fault, String line) throws Exception {
        Path scenario =
                Files.writeString(directory.resolve("a.yaml"), "{ until: 3s, faults: [{ at: " + fault + " }] }");

        assertThat(sim("run", "--lang=" + language, scenario.toString())).isZero();
        assertThat(out.toString().lines()).last().isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        en | what was checked held;           | ; not judged: L2 (the network loses, damages or delays messages)
        pt | as verificações feitas passaram; | ; sem avaliação: L2 (a rede perde, corrompe ou atrasa mensagens)
        """)
    void lastLineEndsWithL2IfTheLeaderKeptChanging(String language, String start, String end) throws Exception {
        Path scenario = Files.writeString(
                directory.resolve("a.yaml"),
                "{ cluster: { nodes: 3, down: [1] }, network: { latency: 150ms, loss: 5% } }");

        assertThat(sim("run", "--lang=" + language, scenario.toString())).isZero();
        assertThat(out.toString().lines()).last().asString().startsWith(start).endsWith(end);
    }

    @Test
    void findingIsToldOnce() {
        assertThat(sim("run", "a-slow-clock-stretches-a-lease")).isZero();
        assertThat(out.toString()).containsOnlyOnce("found: ").containsOnlyOnce("found again: one-leader-at-a-time, ");
        assertThat(sim("run", "a-partition-makes-two-leaders")).isZero();
        assertThat(out.toString()).containsOnlyOnce("led at the same time").contains("all held, but 2 and 5 led");
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "README.pt-BR.md"})
    void scenarioOfTheReadmePrintsWhatItShows(String page) throws Exception {
        String text = Files.readString(Path.of(System.getProperty("regente.home", "../.."), page));
        List<String> blocks = Pattern.compile("(?s)```yaml\n(.*?)```.*?sim run split.yaml[^\n]*\n(.*?)```")
                .matcher(text)
                .results()
                .map(found -> List.of(found.group(1), found.group(2)))
                .findFirst()
                .orElseThrow();
        assertThat(sim(
                        "run",
                        page.contains("pt-BR") ? "--lang=pt" : "--lang=en",
                        Files.writeString(directory.resolve("split.yaml"), blocks.get(0))
                                .toString()))
                .isZero();
        assertThat(out.toString().lines())
                .containsSubsequence(blocks.get(1)
                        .lines()
                        .filter(line -> !line.contains("..."))
                        .toList());
    }
}

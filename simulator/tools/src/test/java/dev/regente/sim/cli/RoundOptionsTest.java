package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;

/** Tests the round-by-round text and figures of {@code sim run}. */
@Tag("slow")
class RoundOptionsTest extends CommandTest {
    private static final Path DOCS =
            Path.of(System.getProperty("regente.home", "../..")).resolve("docs");

    @TempDir
    Path folder;

    /** Runs a ring of 0, 2 and 8, of which 8 is down: an id that is not translated shows as 1, 3 or 9. */
    private int run(String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("ring.yaml"), """
                name: "node 2 & <b>n2</b>"
                until: 1s
                cluster: { algorithm: ring, heartbeat: off, timeout: 2ms, ids: [0, 2, 8], down: [8], starters: [0] }
                network: { latency: 1ms }
                expect: { leader-at: { 500ms: 2 } }
                """);
        return sim(Stream.concat(Stream.of("run", file.toString(), "--failures", folder.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    @Test
    void everyOutputShowsTheIdsOfTheScenario() throws IOException {
        assertThat(run("--trace", "--record", file("a.run"), "--json", file("a.json")))
                .isZero();
        assertThat(run("--trace", file("a.jsonl"))).isZero();
        assertThat(sim("replay", file("a.run"))).isZero();
        assertThat(sim("replay", file("a.run"), "--until", "3ms")).isZero();
        assertThat(sim("export", file("a.jsonl"), "--format", "mermaid")).isZero();
        assertThat(out.toString())
                .contains(
                        "node 2 & <b>n2</b>: seed",
                        "node 2 leads",
                        "leader at 500ms: 2",
                        "the replay is identical to the recording")
                .contains("n2->>n0: ELECTION [0,2]")
                .doesNotContainPattern("\\b(n|node |final leader: )[139]\\b");
        assertThat(Files.readString(folder.resolve("a.jsonl")))
                .contains("\"nodes\":[0,2,8]", "\"leader\":\"2\"")
                .doesNotContainPattern("\\bn[139]\\b|(node|from|to|leader|ids)\":\"?\\[?[139]\\b");
        JsonNode report = new ObjectMapper().readTree(folder.resolve("a.json").toFile());
        assertThat(report.at("/finalLeader").asInt()).isEqualTo(2);
        assertThat(report.at("/answer/turnaroundLatencies/0").asInt()).isEqualTo(8);
    }

    @Test
    void failedRunIsExaminedWithTheIdsOfTheScenario() throws IOException {
        assertThat(run("--set", "expect={always: [not leads(2)]}", "--record", file("a.run")))
                .isOne();
        assertThat(sim("shrink", file("a.run"), "--property", "not leads(2)")).isZero();
        assertThat(sim("why", file("a.run"), "--points", "2", "--runs", "2")).isZero();
        assertThat(out.toString() + err).contains("broken: not leads(2)").doesNotContain("leads(3)");
    }

    @Test
    void verdictSaysThatNobodyLeads() throws IOException {
        assertThat(run("--set", "starters=[]", "--set", "expect={}")).isZero();
        assertThat(out.toString()).contains("all held, but nobody leads at the end");
    }

    @Test
    void figureHasAPanelForEachChosenRoundAndKeepsTextAsText() throws Exception {
        assertThat(run("--svg", file("a.svg"), "--steps", "--rounds", "2..3", "--lang", "pt"))
                .isZero();
        assertThat(out.toString())
                .contains("Rodada 2", "2 envia ELECTION [0,2] para 8, pois", "Líder: 2;")
                .doesNotContain("Rodada 1", "Rodada 4");
        Document svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("a.svg").toFile());
        assertThat(svg.getDocumentElement().getTextContent())
                .contains(
                        "node 2 & <b>n2</b>",
                        "Rodada 3",
                        "2 → 0 ELECTION [0,2]",
                        "Rodadas 2 a 3 de 7",
                        "Duração: 8 latências")
                .doesNotContain("Rodada 4");
    }

    @Test
    void ringIsDrawnByLapsWhichCanBeChosen() throws IOException {
        assertThat(run(
                        "--svg",
                        file("a.svg"),
                        "--set",
                        "ids=[0,1,2,3,4,5,6,8]",
                        "--set",
                        "starters=all",
                        "--set",
                        "expect={}"))
                .isZero();
        assertThat(err.toString()).contains("has 14 laps, too many for one slide; select fewer, like --laps 1..6");
        assertThat(run("--svg", file("a.svg"), "--laps", "2")).isZero();
        assertThat(Files.readString(folder.resolve("a.svg")))
                .contains("Lap 2: COORDINATOR from 0", "Laps 2 to 2 of 2")
                .doesNotContain("Lap 1");
    }

    @Test
    void shrunkRunKeepsItsIds() throws IOException {
        assertThat(run(
                        "--set",
                        "ids=[0,2,8,5,6]",
                        "--set",
                        "wins=smallest",
                        "--set",
                        "expect={always: [not leads(0)]}",
                        "--record",
                        file("a.run")))
                .isOne();
        assertThat(sim("shrink", file("a.run"), "--time", "1h")).isZero();
        assertThat(out.toString()).contains("after:  2 nodes", "n0 starts").doesNotContain("99999");
    }

    @Test
    void longRunGetsAdvice() throws IOException {
        assertThat(run(
                        "--svg",
                        file("a.svg"),
                        "--set",
                        "nodes=30",
                        "--set",
                        "starters=[1]",
                        "--set",
                        "expect={}",
                        "--rounds=all",
                        "--nodes",
                        "1,2,3"))
                .isZero();
        assertThat(err.toString()).contains("only the first 40 of 61 rounds", "--rounds 1..6");
        assertThat(Files.readString(folder.resolve("a.svg")).split("class=\"round\"", -1))
                .hasSize(41);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --set ids=[0,1,2,3,4,5,6,7,8,9,10,11,12] | select some, like --nodes 0,1,2
            --nodes 0,1                              | there is no node 1
            --rounds 3..2                            | --rounds must be a range
            --rounds 50..60                          | there is no round 50; the last round of this run is 7
            --laps 3                                 | there is no lap 3; the last lap of this run is 2
            --laps 1 --rounds 1                      | cannot be combined with --rounds
            --laps 1 --set algorithm=bully           | this election has no laps
            --lang de                                | --lang must be en or pt
            """)
    void wrongChoiceIsRefused(String options, String message) throws IOException {
        assertThat(run(Stream.concat(Stream.of("--svg", file("a.svg")), Stream.of(options.split(" ")))
                        .toArray(String[]::new)))
                .isEqualTo(2);
        assertThat(err.toString()).contains(message);
        assertThat(folder.resolve("a.svg")).doesNotExist();
    }

    @Test
    void numberOfNodesLeadsToTheRightOption() throws IOException {
        assertThat(run("--nodes", "7")).isEqualTo(2);
        assertThat(err.toString()).contains("write --set nodes=7");
    }

    /** {@code -Dregente.renew=true} writes the figures again. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully     | Valentão: 7 caiu, 4 percebe
            ring      | Anel: 4 caiu, 2 percebe
            partition | Uma partição cria dois líderes
            """)
    void figuresOfTheManualAreGenerated(String name, String portuguese) throws IOException {
        String scenario =
                DOCS.resolve("course/bully-and-ring/" + name + ".yaml").toString();
        Path images = Boolean.getBoolean("regente.renew") ? DOCS.resolve("images") : folder;
        String english = "rounds-" + name + ".svg";
        String translated = "rounds-" + name + ".pt-BR.svg";
        assertThat(sim(
                        "run",
                        scenario,
                        "--lang",
                        "en",
                        "--svg",
                        images.resolve(english).toString()))
                .isZero();
        assertThat(sim(
                        "run",
                        scenario,
                        "--lang",
                        "pt",
                        "--svg",
                        images.resolve(translated).toString(),
                        "--set",
                        "name=\"" + portuguese + "\""))
                .isZero();
        for (String figure : new String[] {english, translated}) {
            assertThat(Files.readAllLines(images.resolve(figure)))
                    .as(figure + "; renew it with -Dregente.renew=true")
                    .isEqualTo(Files.readAllLines(DOCS.resolve("images/" + figure)));
        }
    }
}

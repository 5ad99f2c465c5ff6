package dev.regente.sim.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Topology;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.sweep.MergedSweep;
import dev.regente.sim.sweep.Shard;
import dev.regente.sim.sweep.SweepArtifact;
import dev.regente.sim.sweep.SweepPlan;
import dev.regente.sim.sweep.SweepRunner;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of latency files and link lists, in the formats that people and programs produce. */
@Tag("slow")
class ScenarioDataFolderTest {
    @TempDir
    Path folder;

    private static String lines(String text) {
        return text.replace("|", "\r\n").replace("~", "\t");
    }

    /** In the table, {@code |} is a line break and {@code ~} a tab; the last column has microseconds. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "12.5 ms|0.75ms|          ! !    ! 12500 750",
                "12,5 ms|0,75 ms          ! !    ! 12500 750",
                "12,5|0,75                ! ! ms ! 12500 750",
                "latência (ms)|12,5|13    ! !    ! 12500 13000",
                "latência (ms)|1,250|13,5 ! !    ! 1250 13500",
                "latência (ms)|1,250|2,75 ! !    ! 1250 2750",
                "latency_us|12.5e3|7      ! !    ! 12500 7",
                "delayMillis|3|4          ! !    ! 3000 4000",
                "# by me|latency [s]|0.25 ! !    ! 250000",
                "Latency µs|250           ! !    ! 250",
                "250 µs|3 MS              ! !    ! 250 3000",
                "1.250000000000000000e+01 ! ! ms ! 12500",
                "ms|12|12.345|11.678      ! !    ! 12000 12345 11678",
                "ms|980|1.012|1.25        ! !    ! 980000 1012 1250",
                "n,ms|1,10|2,12|Total,22  ! ms ! ! 10000 12000",
                "host;ms|a;10|b;12|Média;11|Máximo;12 ! ms ! ! 10000 12000",
                "kind,ms|avg,10|avg,12    ! ms ! ! 10000 12000",
                "rtt_ms|12|14             ! !    ! 6000 7000",
                "n,delay_ms|1,12|2,14     ! delay_ms ! ! 12000 14000",
                "n,delay_ms|1,12|2,14     ! 2 !  ! 12000 14000",
                "n;delay;ms|1;12,5;x      ! DELAY ! ms ! 12500",
                "n~delay_ms|1~12,5|2~     ! delay_ms ! ! 12500",
                "host,ms|'a, b',3|c,NaN|d,|e,4 ! ms ! ! 3000 4000",
                "1 12.5|2 13.5            ! 2 ! ms ! 12500 13500",
                "n delay_ms|1 12.5        ! delay_ms ! ! 12500",
                "PING 1.1.1.1|64 bytes from 1.1.1.1: icmp_seq=1 ttl=57 time=12.5 ms||rtt min/avg/max/mdev = 1/2/3/4 ms ! ! ! 6250",
                "Resposta de 1.1.1.1: bytes=32 tempo=12ms TTL=57|Esgotado o tempo limite|    Média = 12ms ! ! ! 6000"
            })
    void timesAreRead(String text, String column, String unit, String micros) {
        List<Long> times = new LatencyFileParser("x", column, unit).parse(lines(text.replace('\'', '"')));
        assertThat(times.stream().map(each -> "" + each / 1000).collect(Collectors.joining(" ")))
                .isEqualTo(micros);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "12.5|13           ! ! x, line 1: \"12.5\" has no unit; write it into the header, like latency_ms",
                "ms|12|fast        ! ! x, line 3: \"fast\" is not a duration; write one like 12.3 ms",
                "ms|12|-3          ! ! x, line 3: \"-3\": a duration must not be negative",
                "s|1700000000      ! ! x, line 2: \"1700000000\" is more than an hour; is this the right column and unit?",
                "a,b_ms|1,2|2,3    ! ! x has several columns; name one, like { measured: { file: x, column: b_ms } }",
                "1,12|2,14|3,16    ! ! x has several columns; name one, like { measured: { file: x, column: 2 } }",
                "a,b_ms|1,2        ! c ! x has no column \"c\" (there are a, b_ms)",
                "time<1ms          ! ! x, line 1: \"<1ms\" is not an exact time; measure with a ping that prints fractions",
                "latency_us|950|1,012|980 ! ! x, line 3: \"1,012\" may be 1012 or 1.012: write the numbers without thousands",
                "latencia_us|980|1.012|870 ! ! x, line 3: \"1.012\" may be 1012 or 1.012: write the numbers without thousands",
                "us|85|12.500|1.012 ! ! x, line 4: \"1.012\" may be 1012",
                "n,ms|1,10|2,12|3,14|Summe,9 ! ms ! x, line 5: \"Summe 9\" looks like a summary of the times above it",
                "n,ms|1,10|2,12|,11 ! ms ! x, line 4: \" 11\" looks like a summary",
                "ms|10|12|14|36    ! ! x, line 5: \"36\" looks like a summary",
                "ms|1,2 3,4        ! ! x has several columns; name one, like { measured: { file: x, column: 3 } }",
                "latency_ms||      ! ! x has no times; write one on each line",
                "# nothing         ! ! x has no times"
            })
    void badTimesAreRefused(String text, String column, String message) {
        assertThatThrownBy(() -> new LatencyFileParser("x", column, null).parse(lines(text)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "1 2|2 3|3 2              ! 1--2 2--3",
                "source,target,weight|1,2,0.5|3,2,7 ! 1--2 2--3",
                "# Nodes: 3|0~1|1~2       ! 1--2 2--3",
                "Id,Source,Target|1,2,1|2,3,1|3,4,1 ! 1--2 1--3 1--4",
                ",from,to|0,2,1|1,3,1     ! 1--2 1--3",
                "~node_1~node_2|7~2~1     ! 1--2",
                "Rótulo;Nó de destino;Nó de origem|a b;2;1|;3;1|;; ! 1--2 1--3",
                "weight FromNodeId ToNodeId|9 1 2 ! 1--2",
                "x,y,cost|2,1,5|3,1,5|5,4,1 ! 1--2 1--3 4--5",
                "1 2 5|2 3 7|3 4 1        ! 1--2 2--3 3--4",
                "1--2|2 -> 3              ! 1--2 2--3",
                "1 2 {'weight': 3}|% end  ! 1--2"
            })
    void linksAreRead(String text, String links) {
        assertThat(new LinkListParser("x")
                        .parse(lines(text)).stream()
                                .map(link -> link.one().number() + "--"
                                        + link.other().number())
                                .collect(Collectors.joining(" ")))
                .isEqualTo(links);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "1 2|Lisboa Porto ! x, line 2: \"Lisboa Porto\" is not a link; write two node numbers, like 1,2",
                "1 2|3 3          ! x, line 2: a link from node 3 to itself; remove this line",
                "Kante,Von,Nach|1,2,1|2,3,1|3,4,1 ! x, line 1: cannot tell whether the first column holds node numbers",
                "id,x,y|10,2,1    ! x, line 1: cannot tell whether the first column holds node numbers",
                "from to|1 2 1|2 3 1|3 4 1 ! x, line 1: cannot tell whether the first column holds node numbers",
                "a b              ! x has no links"
            })
    void badLinksAreRefused(String text, String message) {
        assertThatThrownBy(() -> new LinkListParser("x").parse(lines(text)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "icmp_seq=1 time=2 ms|5 packets transmitted, 4 received, 20% packet loss ! ; 20.0% of the probes were lost",
                "icmp_seq=1 time=2 ms|Request timeout for icmp_seq=2|icmp_seq=4 time=2 ms ! ; 50.0% of the probes were lost",
                "tempo=12ms|Perdidos = 1 (25% de|perda), ! ; 25.0% of the probes were lost",
                "ms|1|NaN|2|3 ! ; 25.0% of the probes were lost",
                "ms|1|2|Total ! ; without the summary from line 4 on",
                "icmp_seq=1 time=2 ms|1 packets transmitted, 1 received, 0% packet loss ! "
            })
    void summarySaysWhatIsNoLatency(String text, String note) {
        LatencyFileParser reader = new LatencyFileParser("x", null, null);
        String summary = reader.summarize(reader.parse(lines(text)));
        assertThat(summary.replaceFirst("^[^;]*", "").split(",")[0]).isEqualTo(note == null ? "" : note);
    }

    @Test
    void tooManyAndTooLongLinesAreRefused() {
        assertThatThrownBy(() -> ScenarioDataFolder.checkSize("x", "\n".repeat(250_001)))
                .hasMessageStartingWith("x has more than 250000 lines");
        assertThatThrownBy(() -> ScenarioDataFolder.checkSize("x", "1 2\n" + " ".repeat(10_001)))
                .hasMessageStartingWith("x, line 2: this line has more than 10000 characters");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-8, \uFEFF", "UTF-16, ''", "UTF-16LE, \uFEFF"})
    void unicodeIsRead(String encoding, String mark) throws IOException {
        assertThat(UnicodeText.decode("x", (mark + "latência_ms\n3").getBytes(Charset.forName(encoding))))
                .isEqualTo("latência_ms\n3");
    }

    @Test
    void otherEncodingIsNamed() throws IOException {
        Files.writeString(folder.resolve("rtt.csv"), "latência_ms\n3", Charset.forName("windows-1252"));

        assertThatThrownBy(() -> new ScenarioDataFolder(folder).times("rtt.csv", null, null))
                .hasMessage(
                        "rtt.csv cannot be read: it is not in UTF-8, but perhaps in Windows-1252; save it as UTF-8");
    }

    private ScenarioSource source(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("x.yaml"), yaml);
        return ScenarioSource.find(file.toString());
    }

    @Test
    void recordedRunContainsTheFilesAndRepeatsWithoutThem() throws IOException {
        Path times = Files.writeString(folder.resolve("rtt.csv"), "ms\n1\n2\n4\n");
        Path links = Files.writeString(folder.resolve("net.txt"), "1 2\n2 3\n");
        Scenario scenario = source("""
                        until: 1s
                        cluster: { algorithm: echo-extinction, heartbeat: off }
                        network: { latency: { measured: rtt.csv }, topology: { links: net.txt } }
                        sweep: { network.latency: [{ measured: rtt.csv }, 1ms] }
                        """).scenario();
        assertThat(scenario.network().latency())
                .isEqualTo(new Latency.Measured(List.of(1_000_000L, 2_000_000L, 4_000_000L)));
        assertThat(((Topology.Links) scenario.network().topology()).links()).hasSize(2);
        String recorded = RunFile.of(new ScenarioRun(scenario).run()).toText();
        Files.delete(times);
        Files.delete(links);
        RunFile again = RunFile.parse(recorded);
        assertThat(new ScenarioRun(again.scenario()).run().fingerprint()).isEqualTo(again.fingerprint());
    }

    @Test
    void sweepOverFilesIsAnotherOneWhenAFileChanges() throws IOException {
        String yaml = "sweep: { network.latency: [{ measured: a.csv }, { measured: b.csv }], seeds: 0..1 }\n";
        Files.writeString(folder.resolve("a.csv"), "1 ms\n");
        Files.writeString(folder.resolve("b.csv"), "2 ms\n");
        SweepPlan plan = new SweepPlan(source(yaml), List.of(), null);
        assertThat(plan.createScenario(1).network().latency()).isEqualTo(new Latency.Measured(List.of(2_000_000L)));
        Files.writeString(folder.resolve("b.csv"), "3 ms\n");
        assertThat(plan.createScenario(1).network().latency())
                .as("read once")
                .isEqualTo(new Latency.Measured(List.of(2_000_000L)));
        assertThat(new SweepPlan(source(yaml), List.of(), null).digest()).isNotEqualTo(plan.digest());
    }

    @Test
    void artifactOfASweepOverFilesRepeatsWithoutThem() throws IOException {
        String yaml = "cluster: { nodes: 4 }\nsweep: { topology: [torus, { links: b.txt }], seeds: 0..1 }\n";
        Files.writeString(folder.resolve("b.txt"), "1 2\n2 3\n3 4\n");
        assertThatThrownBy(() -> source(yaml).scenario())
                .hasMessageContaining("cannot form a torus, which needs at least 3");
        SweepPlan plan = new SweepPlan(source(yaml.replace("torus", "complete")), List.of(), null);
        Path results = folder.resolve("x.shard");
        new SweepRunner(plan, Shard.WHOLE, results, folder, 0, 1).executeMissingRuns(progress -> {});
        SweepArtifact.write(MergedSweep.of(List.of(results)), folder.resolve("artifact"));
        assertThat(folder.resolve("artifact/scenario.yaml"))
                .content()
                .contains(
                        "network.topology: { complete: complete, \"{ links: b.txt }\": { links: [1--2, 2--3, 3--4] } }");
    }

    @Test
    void missingAndTooLargeFilesAreRefused() throws IOException {
        ScenarioSource source = source("name: x\n");
        assertThatThrownBy(
                        () -> source.scenario(List.of(ScenarioSetting.parse("network.latency={ measured: none.csv }"))))
                .hasMessageContaining("there is no file \"none.csv\" in " + folder);
        byte[] many = "1.2345 ms\n".repeat(200_000).getBytes(StandardCharsets.UTF_8);
        Files.write(folder.resolve("many.csv"), many);
        assertThatThrownBy(() -> source.scenario(List.of(
                        ScenarioSetting.parse("network.latency={ measured: many.csv }"),
                        ScenarioSetting.parse("storage.sync={ measured: many.csv }"))))
                .hasMessageContaining("characters with the content of many.csv, and at most 4000000 are possible");
    }
}

package dev.regente.sim.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that any input file is either parsed, or rejected with an exception that the commands turn into an error
 * message.
 */
class FilesFuzz {
    static Stream<byte[]> scenarios() throws IOException {
        try (InputStream everySection = FilesFuzz.class.getResourceAsStream("/scenarios/every-section.yaml")) {
            return Stream.concat(
                    Stream.of(everySection.readAllBytes()),
                    BundledScenarios.names().stream()
                            .map(name ->
                                    BundledScenarios.find(name).orElseThrow().getBytes(UTF_8)));
        }
    }

    @MethodSource("scenarios")
    @FuzzTest
    @Timeout(60)
    void scenario(byte[] bytes) {
        try {
            ScenarioYaml.read("x", new String(bytes, UTF_8)).digest();
        } catch (ScenarioException expected) {
            // status 2
        }
    }

    static Stream<byte[]> runs() {
        String run = RunFile.of(new ScenarioRun(ScenarioYaml.read("x", "until: 300ms\ncluster: { nodes: 2 }")).run())
                .toText();
        String body = run.substring(0, run.lastIndexOf("\nend "));
        return Stream.of(body, body.replace("\nscenario ", "\nmoves 1\n20 lose 35\nscenario "))
                .map(text -> text.getBytes(UTF_8));
    }

    /** The input gets a right checksum, or no change of it would reach the rest. */
    @MethodSource("runs")
    @FuzzTest
    @Timeout(60)
    void recordedRun(byte[] bytes) {
        String body = new String(bytes, UTF_8) + "\n";
        CRC32 checksum = new CRC32();
        checksum.update(body.getBytes(UTF_8));
        try {
            RunFile.parse(body + String.format("end %08x\n", checksum.getValue()));
        } catch (IllegalArgumentException | ScenarioException expected) {
            // status 2
        }
    }

    static Stream<byte[]> tables() {
        return Stream.of(
                        "12,5 ms\n0.75ms\n",
                        "n;\"rtt_us\"\n1;980\n2;1.25e3\n3;NaN\nTotal;2230\n",
                        "n delay_ms\n1 12.5\n",
                        "icmp_seq=1 ttl=57 time=12.5 ms\n2 packets transmitted, 1 received, 50% packet loss\n",
                        "Id,Source,Target\n1,2,1\n2,3,1\n",
                        "# net\n0 -> 1\n1\t2 {'weight': 3}\n")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("tables")
    @FuzzTest
    @Timeout(60)
    void latenciesAndLinks(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        for (Runnable reading : List.<Runnable>of(
                () -> new LinkListParser("x").parse(text),
                () -> times(text, null, null),
                () -> times(text, "2", "ms"))) {
            try {
                ScenarioDataFolder.checkSize("x", text);
                reading.run();
            } catch (ScenarioException expected) {
                // status 2
            }
        }
    }

    private static void times(String text, String column, String unit) {
        LatencyFileParser reader = new LatencyFileParser("x", column, unit);
        reader.summarize(reader.parse(text));
    }
}

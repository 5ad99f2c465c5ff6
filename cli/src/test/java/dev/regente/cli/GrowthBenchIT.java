package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.bench.BenchCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The benchmark's table names options and outputs of other commands, so only a run shows that they still fit. */
@EnabledIfSystemProperty(named = "regente.long", matches = "true")
class GrowthBenchIT {
    @Test
    void everyCommandRunsAtBothSizes(@TempDir Path directory) {
        StringWriter printed = new StringWriter();
        CommandLine bench = new CommandLine(new BenchCommand())
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed));

        int status = bench.execute("growth", "--size", "100", "--dir", directory.toString());

        assertThat(status).as(printed.toString()).isZero();
        assertThat(printed.toString()).contains("| size 100 | size 1,000 | growth |");
        assertThat(printed.toString().lines().filter(line -> line.startsWith("| `")))
                .hasSize(13)
                .allMatch(row -> row.matches("[|] `.+`( [|] [\\d.]+ [+] [\\d.]+){2} [|] [\\d.]+ [|] \\d+ [|]"));
        assertThat(directory).isEmptyDirectory();
    }
}

package dev.regente.bench.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Permissions do not stop root, so the obstacle is a path beyond Linux's limit of 4,096 bytes. */
@EnabledOnOs(OS.LINUX)
class UndeletableDirectoryTest {
    private static final String HALF_TOO_LONG = ("d".repeat(100) + "/").repeat(25);

    @TempDir
    Path directory;

    private Path obstacle;

    private final class Benchmark extends AbstractBenchmark {
        @Override
        protected boolean measure(MarkdownReport report) throws IOException {
            Path own = createTemporaryDirectory();
            Files.createDirectories(directory.resolve("obstacle/" + HALF_TOO_LONG));
            obstacle = Files.createDirectories(own.resolve(HALF_TOO_LONG)).resolve("obstacle");
            Files.move(directory.resolve("obstacle"), obstacle);
            new NodeCluster(1, own, (id, peers, data) -> List.of("true")).close();
            report.addLine("the result");
            return true;
        }
    }

    @Test
    void benchmarkPrintsItsResultAndWarns() throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = new CommandLine(new Benchmark())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute("--dir", directory.toString());
        Files.move(obstacle, directory.resolve("obstacle"));

        assertThat(status).isZero();
        assertThat(out.toString()).contains("the result");
        assertThat(err.toString()).containsOnlyOnce("cannot delete " + directory.resolve("regente-bench-"));
    }
}

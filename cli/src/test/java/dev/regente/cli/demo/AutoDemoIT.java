package dev.regente.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The complete automatic demonstration with its clients and its check, on fake servers with or without faults. */
class AutoDemoIT {
    private static final KillScript.Pace QUICK = new KillScript.Pace(
            Duration.ofMillis(200), Duration.ofMillis(50), Duration.ofSeconds(2), Duration.ofMillis(500));

    @TempDir
    private Path directory;

    private final List<String> output = new ArrayList<>();

    private DemoReport runDemo(FakeCluster cluster) throws Exception {
        DemoLauncher.Settings settings = new DemoLauncher.Settings(3, "bully", 1, 4, 200);
        return new AutoDemo(settings, cluster, QUICK, output::add).run();
    }

    @Test
    void demoSucceedsWithCorrectServers() throws Exception {
        try (FakeCluster cluster = new FakeCluster(false)) {
            DemoReport report = runDemo(cluster);
            Path file = directory.resolve("report.json");

            assertThat(report.failures()).isEmpty();
            assertThat(DemoLauncher.printAndWriteReport(report, file, output::add))
                    .isZero();
            JsonNode json = new ObjectMapper().readTree(file.toFile());
            assertThat(json.path("held").asBoolean()).isTrue();
            assertThat(json.path("kills")).hasSize(3);
            assertThat(json.path("kills").findValuesAsText("role"))
                    .containsExactly("principal", "principal", "temporary");
            assertThat(json.path("kills").get(0).path("gapMillis").asDouble()).isGreaterThan(40);
            assertThat(json.path("returns")).hasSize(2);
            assertThat(json.path("sales").path("acknowledged").asInt()).isGreaterThan(50);
            assertThat(json.path("sales").path("lost").asInt()).isZero();
            assertThat(json.path("logins").asInt()).isEqualTo(5).isEqualTo(cluster.logins());
            assertThat(String.join("\n", output))
                    .contains("kill -9: node 3", "  node 2: checked ", "Every acknowledged sale is on every node");
        }
    }

    @Test
    void missedTemporaryCoordinatorIsTriedAgainAndIsNoFailure() throws Exception {
        try (FakeCluster cluster = new FakeCluster(false)) {
            cluster.takeOverAtOnce();
            DemoReport report = runDemo(cluster);

            assertThat(report.failures()).isEmpty();
            assertThat(report.kills())
                    .extracting(DemoReport.Kill::role)
                    .hasSize(4)
                    .containsOnly("principal");
            assertThat(report.toText())
                    .contains("Note: this machine was too busy")
                    .doesNotContain("FAILED");
        }
    }

    @Test
    void lostAndDoubledSalesFailTheDemo() throws Exception {
        try (FakeCluster cluster = new FakeCluster(true)) {
            DemoReport report = runDemo(cluster);

            assertThat(DemoLauncher.printAndWriteReport(report, null, output::add))
                    .isEqualTo(1);
            assertThat(report.sales().lost()).isEqualTo(1);
            assertThat(report.sales().doubled()).isEqualTo(1);
            assertThat(report.failures())
                    .anyMatch(text -> text.startsWith("lost: node 1 does not have sale"))
                    .anyMatch(text -> text.startsWith("doubled: node 1 counts"));
            assertThat(output.get(output.size() - 1)).contains("FAILED:").doesNotContain("Every acknowledged sale");
        }
    }
}

package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates {@code docs/alerts.yaml} with Prometheus's own engine. {@code OperationsPageIT} checks that servers export its metrics. */
class AlertRulesIT {
    private static final Path RULES = Checkout.ROOT.resolve("docs/alerts.yaml");
    private static final Path TESTS = Checkout.ROOT.resolve("cli/src/test/resources/dev/regente/cli/alerts.test.yaml");

    @Test
    void alertsFireWhenTheyShouldAndNotOtherwise(@TempDir Path directory) throws Exception {
        Path promtool = Programs.require("promtool", "apt-get install prometheus");
        Files.copy(RULES, directory.resolve(RULES.getFileName()));
        Path tests = Files.copy(TESTS, directory.resolve(TESTS.getFileName()));
        Process process = new ProcessBuilder(promtool.toString(), "test", "rules", tests.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    @Test
    void everyAlertHasATest() throws IOException {
        String tests = Files.readString(TESTS);
        assertThat(Pattern.compile("- alert: (\\w+)")
                        .matcher(Files.readString(RULES))
                        .results())
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(tests).contains("alertname=\"" + alert.group(1) + "\""));
    }
}

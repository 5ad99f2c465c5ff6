package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.http.exchange.JsonBody;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Grafana dashboard and the operations page name only metrics that a server exports, and the page explains all of
 * the server's own.
 */
class DashboardIT {
    private static final Pattern NAME = Pattern.compile("\\b(?:regente|jvm|process)_[a-z_]+");

    @TempDir
    private Path dir;

    private static String document(String name) throws IOException {
        return Files.readString(Path.of(System.getProperty("regente.home", ".."))
                .resolve("docs")
                .resolve(name));
    }

    private static Set<String> metricNames(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The metrics of a server with HTTPS after a recorded, a repeated and a refused sale. */
    private Set<String> exportedMetrics() throws Exception {
        CertificateFiles files = new CertificateFiles(dir, "node", "ip:127.0.0.1");
        HttpSettings web = HttpFixture.settings(Optional.of(files.source()), HttpFixture.UNLIMITED);
        HttpClient client =
                HttpFixture.clientBuilder().sslContext(files.trustingContext()).build();
        try (HttpFixture fixture = new HttpFixture(dir, web, client)) {
            String ana = fixture.logIn(HttpFixture.ANA);
            String sale = HttpFixture.sale("a", "martins-1", "1.00");
            assertThat(fixture.post("/api/sales", ana, sale).status()).isEqualTo(201);
            assertThat(fixture.post("/api/sales", ana, sale).status()).isEqualTo(200);
            assertThat(fixture.post("/api/sales", ana, HttpFixture.sale("b", "martins-1", "-1"))
                            .status())
                    .isEqualTo(400);
            return fixture.get("/metrics", null)
                    .response()
                    .body()
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("[{ ]")[0])
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    @Test
    void everyMetricOfDashboardAndAlertsIsExported() throws Exception {
        JsonNode dashboard = JsonBody.JSON.readTree(document("grafana-dashboard.json"));
        Set<String> shown = new TreeSet<>();
        for (JsonNode expression : dashboard.findValues("expr")) {
            Set<String> found = metricNames(expression.textValue());
            assertThat(found.isEmpty() && !expression.textValue().contains("up{"))
                    .as("an expression without a metric: %s", expression)
                    .isFalse();
            shown.addAll(found);
        }
        shown.addAll(metricNames(document("alerts.yaml")));

        assertThat(shown).hasSizeGreaterThan(10);
        assertThat(exportedMetrics()).containsAll(shown);
    }

    @Test
    void operationsPageExplainsEveryServerMetric() throws Exception {
        Set<String> exported = exportedMetrics();
        Set<String> explained = metricNames(document("sales/operations.md")
                .lines()
                .filter(line -> line.startsWith("| `"))
                .collect(Collectors.joining("\n")));

        Set<String> own = exported.stream()
                .filter(name -> name.startsWith("regente_"))
                .map(name -> name.replaceFirst("(?<=_seconds)_(count|sum|max)$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(explained).containsAll(own);
        assertThat(explained)
                .allMatch(name -> exported.stream().anyMatch(real -> real.equals(name) || real.startsWith(name + "_")));
    }
}

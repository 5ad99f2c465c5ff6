package dev.regente.cli;

import static dev.regente.support.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.sales.Keytool;
import dev.regente.election.Election;
import dev.regente.election.Security;
import dev.regente.election.observe.Counters;
import dev.regente.election.observe.ElectionHttp;
import dev.regente.kit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each metric and label in the library's table of alerts selects a series of a real node, whose task has failed. */
class DocumentedAlertsIT {
    private static final Pattern SELECTOR = Pattern.compile("(regente_[a-z_]+)\\{?((?:\\w+=\"[^\"]*\",?)*)");
    private static final Pattern NAMED_LABEL = Pattern.compile("the label `(\\w+)`");

    private static String readMetrics(ElectionHttp http) {
        try (InputStream in = URI.create("http://127.0.0.1:" + http.address().getPort() + "/metrics")
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void eachAlertSelectsASeries(@TempDir Path directory) throws Exception {
        Keytool made = Keytool.certificate(directory, "nodes", "uri:regente://orders/1,uri:regente://orders/2");
        Security tls = Security.tlsPkcs12(made.store(), made.password(), made.certificate());
        String peers = FreePorts.peers(2);
        Counters counters = new Counters();
        String metrics;
        try (Election leader = Election.builder("orders")
                        .node(1)
                        .peers(peers + "/witness")
                        .security(tls)
                        .volatileData()
                        .withoutWarmUp()
                        .metrics(counters)
                        .whileLeader(lead -> {
                            throw new IllegalStateException("cannot begin");
                        })
                        .build();
                Election witness = Election.builder("orders")
                        .node(2)
                        .peers(peers + "/witness")
                        .security(tls)
                        .volatileData()
                        .withoutWarmUp()
                        .build();
                ElectionHttp http = ElectionHttp.start(leader, counters, 0)) {
            leader.start();
            witness.start();
            await(
                    () -> Stream.of("regente_callback_failures_total{", "regente_clock_offset_seconds{")
                            .allMatch(readMetrics(http)::contains),
                    () -> readMetrics(http));
            metrics = readMetrics(http);
        }

        List<String> alerts = Files.readAllLines(Checkout.ROOT.resolve("docs/library/operations.md")).stream()
                .filter(line -> line.startsWith("|") && line.contains("regente_"))
                .toList();
        assertThat(alerts).hasSizeGreaterThanOrEqualTo(10);
        for (String alert : alerts) {
            for (MatchResult selector : SELECTOR.matcher(alert).results().toList()) {
                String name = selector.group(1) + (alert.contains("the histogram") ? "_bucket{" : "{");
                List<String> labels = Stream.concat(
                                Stream.of(selector.group(2).split(",")),
                                NAMED_LABEL.matcher(alert).results().map(label -> label.group(1) + "="))
                        .toList();
                assertThat(metrics.lines())
                        .as(alert)
                        .anyMatch(series ->
                                series.startsWith(name) && labels.stream().allMatch(series::contains));
            }
        }
    }
}

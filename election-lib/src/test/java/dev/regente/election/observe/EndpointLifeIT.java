package dev.regente.election.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Security;
import dev.regente.election.net.Authority;
import dev.regente.election.net.TlsFiles;
import dev.regente.support.Await;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The endpoint of an application that starts late, and is deployed again. */
class EndpointLifeIT {
    private static final String EXPIRY = "regente_node_certificate_expiry_seconds{";

    @TempDir
    Path directory;

    private static ElectionBuilder builder(Path data) {
        return Election.builder("shop").node(1).peers("1=127.0.0.1:0").data(data);
    }

    private static String metrics(ElectionHttp http) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + http.address().getPort() + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void expiryOfTheCertificateIsShownFromTheStartOn() throws Exception {
        TlsFiles files = new Authority("ca").write(directory, "n1", "regente://shop/1", Duration.ofDays(3));
        try (Election election = builder(directory.resolve("data"))
                        .security(Security.tls(files.certificate(), files.key(), files.authority()))
                        .build();
                ElectionHttp http = ElectionHttp.start(election, new Counters(), 0)) {
            assertThat(metrics(http)).doesNotContain(EXPIRY);
            Instant end = election.start().control().certificateEnd().orElseThrow();
            assertThat(Duration.between(Instant.now(), end).toDays()).isEqualTo(2);
            assertThat(metrics(http)).contains(EXPIRY + "cluster=\"shop\",node=\"1\"} " + end.getEpochSecond() + "\n");
        }
    }

    @Test
    void threadGroupIsFreeAfterClose() throws Exception {
        try (Election election = builder(directory).build().start()) {
            WeakReference<ThreadGroup> group = groupOfClosedEndpoint(election);
            Await.await(
                    () -> {
                        System.gc();
                        return group.get() == null;
                    },
                    () -> group.get() + " is still in use");
        }
    }

    private static WeakReference<ThreadGroup> groupOfClosedEndpoint(Election election) throws IOException {
        Set<ThreadGroup> before = groups();
        try (ElectionHttp http = ElectionHttp.start(election, new Counters(), 0)) {
            assertThat(metrics(http)).contains("regente_is_leader");
            return new WeakReference<>(groups().stream()
                    .filter(each -> each instanceof WatchedThreads && !before.contains(each))
                    .findAny()
                    .orElseThrow());
        }
    }

    private static Set<ThreadGroup> groups() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getThreadGroup)
                .collect(Collectors.toSet());
    }
}

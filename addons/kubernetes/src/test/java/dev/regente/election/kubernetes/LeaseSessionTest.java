package dev.regente.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The whole client, from a kubeconfig to HTTP, against a {@link FakeApiServer}. */
class LeaseSessionTest {
    /** A request may take a third of it, so no pause of a busy machine is a timeout. */
    private static final Duration LEASE = Duration.ofMinutes(15);

    private static final LeaseNames NAMES = new LeaseNames("orders");

    @TempDir
    Path directory;

    private FakeApiServer server;

    @BeforeEach
    void start() throws IOException {
        server = new FakeApiServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private LeaseSession open() throws IOException {
        Path config = Files.writeString(directory.resolve("config"), """
                clusters: [{ name: c, cluster: { server: "%s" } }]
                contexts: [{ name: x, context: { cluster: c } }]
                current-context: x
                """.formatted(server.url()));
        LeaseApiClient leases =
                new LeaseApiClient(new ApiServerClient(Kubeconfig.read(List.of(config), Map.of())), "shop");
        leases.fitTimeoutTo(LEASE);
        return new LeaseSession(leases, NAMES, "pod");
    }

    private static LeaseRecord heldAfter(LeaseRecord before, int holder) {
        return new LeaseRecord(before.token() + 1, holder, LeaseRecord.newIdentity(LEASE), before.version() + 1);
    }

    private static LeaseRecord take(LeaseSession session) throws IOException {
        LeaseRecord free = session.read("duty");
        LeaseRecord held = heldAfter(free, 1);
        assertThat(session.compareAndSet("duty", free, held)).isEqualTo(held);
        return held;
    }

    @Test
    void secondWriterLosesAndLearnsTheHolder() throws IOException {
        LeaseSession late = open();
        LeaseRecord free = late.read("duty");
        LeaseRecord held = take(open());
        assertThat(late.compareAndSet("duty", free, heldAfter(free, 2))).isEqualTo(held);
    }

    @Test
    void renewalIsOneRequest() throws IOException {
        LeaseSession session = open();
        LeaseRecord held = take(session);
        server.takeMethods();
        LeaseRecord renewed = new LeaseRecord(held.token(), 1, held.identity(), held.version() + 1);
        assertThat(session.compareAndSet("duty", held, renewed)).isEqualTo(renewed);
        assertThat(server.takeMethods()).containsExactly("PUT");
    }

    @Test
    void deletedLeaseComesBackWithItsTokenAndAnUnknownHolder() throws IOException {
        LeaseRecord held = take(open());
        server.delete(NAMES.electionLeaseName("duty"));
        LeaseRecord restored = open().read("duty");
        assertThat(restored.token()).isGreaterThanOrEqualTo(held.token());
        assertThat(restored.holder()).isZero();
        assertThat(restored.identity()).isNotZero();
    }

    @Test
    void leaseOfAnotherElectorIsLeftAlone() throws IOException {
        take(open());
        server.setHolder(NAMES.electionLeaseName("duty"), "client-go");
        server.takeMethods();
        assertThatThrownBy(() -> open().read("duty"))
                .isInstanceOf(LeaseStore.RefusedException.class)
                .hasMessageContaining("is held by 'client-go'");
        assertThat(server.takeMethods()).containsOnly("GET");
    }

    @Test
    void eachNumberHasOneCandidateUntilItLeaves() throws IOException {
        Candidate first = new Candidate(1, LeaseRecord.newIdentity(LEASE), null, 0, "", "");
        Candidate second = new Candidate(1, LeaseRecord.newIdentity(LEASE), null, 0, "", "");
        assertThat(open().join(first)).isTrue();
        assertThat(open().join(second)).isFalse();
        open().leave(first);
        assertThat(open().join(second)).isTrue();
        assertThat(open().candidates()).containsExactly(second);
    }

    @ParameterizedTest
    @CsvSource({
        "401, Unauthorized, Renew it if it has expired, false",
        "403, User cannot get resource leases, and a RoleBinding, false",
        "403, exceeded quota, raise that ResourceQuota, false",
        "429, slow down, FlowSchema, true",
        "503, etcd is down, etcd is down, true"
    })
    void refusalSaysWhatToDoAndWhetherItMayPass(int status, String message, String advice, boolean isOutage) {
        server.refuseNext(status, message);
        assertThatThrownBy(() -> open().read("duty"))
                .hasMessageContaining(advice)
                .isExactlyInstanceOf(isOutage ? OutageException.class : IOException.class);
    }
}

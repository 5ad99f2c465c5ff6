package dev.regente.election.kubernetes;

import static dev.regente.election.kubernetes.TestCluster.awaitExplanation;
import static dev.regente.election.kubernetes.TestCluster.server;
import static dev.regente.election.kubernetes.TestCluster.store;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionNode;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Lead;
import dev.regente.election.Members;
import dev.regente.election.RevokeReason;
import dev.regente.election.Safety;
import dev.regente.election.Security;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore.Session;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.election.observe.Health;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Elections on a real API server, and what operators and other programs do to their Leases. */
@Timeout(300)
class LeaseElectionIT {
    /** So long that no lease ends by itself during a test. */
    private static final Duration LONG = Duration.ofMinutes(10);

    private final String cluster = TestCluster.newName();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final BlockingQueue<Lead> leads = new LinkedBlockingQueue<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private ElectionBuilder builder() throws Exception {
        return Election.builder(cluster).register(store()).bind("127.0.0.1:0");
    }

    private Election start(ElectionBuilder builder) throws Exception {
        Election election = builder.onElected(leads::add).build();
        opened.add(election);
        return election.start();
    }

    private static LeaseRecord take(Session session, long token) throws Exception {
        LeaseRecord held = new LeaseRecord(token, 1, LeaseRecord.newIdentity(LONG), token);
        assertThat(session.compareAndSet("election", session.read("election"), held))
                .isEqualTo(held);
        return held;
    }

    @Test
    void kubectlShowsTheHolderAndPeersWithAKeyTransferTheLeadership(@TempDir Path directory) throws Exception {
        Path key = directory.resolve("cluster.key");
        new SharedKeyFile(key).create();
        ElectionBuilder quiet = builder()
                .safety(Safety.TOKENS)
                .lease(LONG)
                .timeout(LONG.dividedBy(2))
                .security(Security.key(key));
        Election first = start(quiet);
        assertThat(leads.take().token()).isEqualTo(1);
        assertThat(server().runKubectl("get", "lease", cluster)).containsPattern(cluster + " +\\S+_n1 ");
        Election second = start(quiet);
        awaitExplanation(second, "n1=connected");
        // a node whose event loop is a second late is not live at that moment
        await(() -> Health.whyNotLive(second).isEmpty());

        await(() -> first.handOff(2).get().done() || !first.isLeader());
        assertThat(leads.take().token()).isEqualTo(2);
        assertThat(second.isLeader()).isTrue();
        assertThat(server().runKubectl("get", "lease", cluster, "-o", "jsonpath={.spec}"))
                .contains("_n2\"", "\"leaseDurationSeconds\":600", "\"leaseTransitions\":1");
        assertThat(server().runKubectl("get", "leases", "-o", "yaml"))
                .contains("127.0.0.1:")
                .doesNotContain(Files.readString(key).strip().split(" ")[1]);
    }

    @Test
    void candidatesWithoutAKeyOpenNoPort() throws Exception {
        start(builder().safety(Safety.TOKENS).lease(LONG));
        leads.take();
        assertThat(store().open(cluster).candidates()).singleElement().satisfies(candidate -> {
            assertThat(candidate.heartbeats()).isPositive();
            assertThat(candidate.address()).isNull();
        });
    }

    @Test
    void namedElectionsHaveLeasesOfTheirOwn() throws Exception {
        ElectionNode node = builder().safety(Safety.TOKENS).buildNode().start();
        opened.add(node);
        node.election("mail").open();
        node.election("Nightly_Report").open();
        await(() -> node.elections().stream().allMatch(Election::isLeader));
        assertThat(server().runKubectl("get", "leases")).contains(cluster + ".mail ", cluster + ".nightly-report--");
    }

    /** The holder has renewed once, and knows nothing of the deletion. The newcomer has a shorter lease, and never saw the token. */
    @Test
    void newcomerWaitsForTheLeaseOfTheHolderOfADeletedLease() throws Exception {
        Session holder = store().open(cluster);
        LeaseRecord held = new LeaseRecord(41, 1, LeaseRecord.newIdentity(Duration.ofSeconds(4)), 1);
        holder.compareAndSet("election", holder.read("election"), held);
        TestCluster.deleteLease(cluster);
        long deleted = System.nanoTime();
        start(builder().lease(Duration.ofSeconds(2)));
        assertThat(leads.take().token()).isGreaterThan(41);
        assertThat(Duration.ofNanos(System.nanoTime() - deleted)).isGreaterThan(held.lease());
    }

    @Test
    void deletedStateIsRestoredByTheNextHeartbeat() throws Exception {
        Session holder = store().open(cluster);
        take(holder, 41);
        TestCluster.deleteLease(new LeaseNames(cluster).stateLeaseName());
        assertThat(holder.renew(new Candidate(1, 1, null, 1, "", ""))).isFalse();
        TestCluster.deleteLease(cluster);
        LeaseRecord unknown = store().open(cluster).read("election");
        assertThat(unknown.token()).isEqualTo(41);
        assertThat(unknown.lease()).isEqualTo(LONG);
    }

    @Test
    void newcomerDoesNotTakeTheNumberOfTheHolderAfterTheStateWasDeleted() throws Exception {
        take(store().open(cluster), 1);
        TestCluster.deleteLease(new LeaseNames(cluster).stateLeaseName());
        assertThat(start(builder()).config().self().number()).isEqualTo(2);
    }

    @Test
    void leaderStopsWhenItsLeaseNamesAnotherElector() throws Exception {
        BlockingQueue<RevokeReason> ends = new LinkedBlockingQueue<>();
        Election election = start(builder().safety(Safety.TOKENS).lease(LONG).onRevoked((lead, why) -> ends.add(why)));
        leads.take();
        server().runKubectl("patch", "lease", cluster, "--type=merge", "-p", "{\"spec\":{\"holderIdentity\":\"old\"}}");
        // brings the next write forward
        election.control().request(new ElectionRequest.TermFloor(5));
        assertThat(ends.take()).isEqualTo(RevokeReason.SUPERSEDED);
        awaitExplanation(election, "held by 'old'");
    }

    @Test
    void leaseThatIsRestoredFromACopyOrClearedHasAnUnknownHolder() throws Exception {
        Session session = store().open(cluster);
        LeaseRecord free = new LeaseRecord(1, 0, 0, 2);
        session.compareAndSet("election", take(session, 1), free);
        String copy = server().runKubectl("get", "lease", cluster, "-o", "yaml");
        take(session, 41);
        TestCluster.deleteLease(cluster);
        server().runKubectlWithInput(copy, "create", "-f", "-");
        LeaseRecord restored = store().open(cluster).read("election");
        assertThat(List.of(restored.token(), restored.lease())).containsExactly(41L, LONG);

        take(session, 42);
        server().runKubectl("patch", "lease", cluster, "--type=merge", "-p", "{\"spec\":{\"holderIdentity\":null}}");
        LeaseRecord cleared = session.read("election");
        assertThat(List.of(cleared.token(), cleared.holder(), cleared.lease())).containsExactly(42L, 0, LONG);
    }

    @Test
    void labelOfAnOperatorEndsNoLeadershipAndIsKept() throws Exception {
        Session session = store().open(cluster);
        LeaseRecord held = take(session, 1);
        server().runKubectl("label", "lease", cluster, "team=orders");
        LeaseRecord renewal = new LeaseRecord(1, 1, held.identity(), 2);
        assertThat(session.compareAndSet("election", held, renewal)).isEqualTo(renewal);
        assertThat(server().runKubectl("get", "lease", cluster, "--show-labels"))
                .contains("team=orders");
    }

    @Test
    void leaseOfAnotherElectorIsLeftAloneUntilItIsReleased() throws Exception {
        server().runKubectlWithInput("""
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: { name: %s }
                spec: { holderIdentity: old-pod_1234, leaseDurationSeconds: 1, renewTime: "2020-01-01T00:00:00.000000Z" }
                """.formatted(cluster), "create", "-f", "-");
        Election election = start(builder().safety(Safety.TOKENS).lease(LONG));
        awaitExplanation(election, "held by 'old-pod_1234', which is another kind of elector");
        assertThat(server().runKubectl("get", "lease", cluster)).contains("old-pod_1234");
        assertThat(leads).isEmpty();
        server().runKubectl("patch", "lease", cluster, "--type=merge", "-p", "{\"spec\":{\"holderIdentity\":\"\"}}");
        assertThat(leads.take().token()).isEqualTo(1);
    }

    @Test
    void podsWithoutConnectionsAreKnownByName() throws Exception {
        Election first = start(builder().safety(Safety.TOKENS).lease(LONG).instanceName("pod-a"));
        await(first::isLeader);
        Election second = start(builder().safety(Safety.TOKENS).lease(LONG).instanceName("pod-b"));
        await(() -> second.explain().toSentence().startsWith("This node follows node 1 [pod-a]"));

        assertThat(server().runKubectl("get", "lease", cluster)).contains("pod-a_n1");
        assertThat(second.members().list()).extracting(Members.Member::name).containsExactly("pod-a", "pod-b");
        assertThatThrownBy(() -> second.members().transfer("pod-b"))
                .hasMessageContaining("give the instances a shared key");

        Members misspelt =
                Election.builder(cluster + "x").register(TestCluster.store()).members();
        assertThatThrownBy(misspelt::list).hasMessageContaining("no instance of the cluster");
        assertThat(server().runKubectl("get", "leases")).doesNotContain(cluster + "x");
    }

    /** The steps of {@code docs/library/kubernetes.md}, after the last pod of another elector has exited without releasing its Lease. */
    @Test
    void commandsOfTheManualEndAMigration() throws Exception {
        server().runKubectlWithInput("""
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: { name: %s }
                spec: { holderIdentity: old-pod_1234, leaseDurationSeconds: 1, renewTime: "2020-01-01T00:00:00.000000Z" }
                """.formatted(cluster), "create", "-f", "-");
        Election election = start(builder().lease(Duration.ofSeconds(2)));
        awaitExplanation(election, "another kind of elector");
        assertThat(Health.whyNotLive(election)).isEmpty();
        assertThat(Health.whyNotReady(election)).isPresent();
        assertThat(runFromManual("kubernetes.md", "get")).contains("old-pod_1234");

        runFromManual("kubernetes.md", "delete");
        leads.take();
        assertThat(runFromManual("kubernetes.md", "get").strip()).endsWith("_n1");
    }

    @Test
    void commandOfTheManualRaisesTheTokenOfARunningLeader() throws Exception {
        start(builder().lease(Duration.ofSeconds(2)));
        assertThat(leads.take().token()).isLessThan(1000);
        runFromManual("troubleshooting.md", "patch");
        await(() -> leads.stream().anyMatch(lead -> lead.token() > 1000));
    }

    @Test
    void commandOfTheManualThatRaisesTheTokenDoesNotShortenTheLease() throws Exception {
        take(store().open(cluster), 1);
        runFromManual("troubleshooting.md", "patch");
        LeaseRecord raised = store().open(cluster).read("election");
        assertThat(List.of(raised.token(), raised.holder(), raised.lease())).containsExactly(1000L, 0, LONG);
    }

    private String runFromManual(String page, String verb) throws Exception {
        String command = Files.readAllLines(TestCluster.HOME.resolve("docs/library/" + page)).stream()
                .filter(line -> line.startsWith("kubectl " + verb + " lease orders"))
                .findFirst()
                .orElseThrow();
        return server().runKubectl(command.replace("kubectl ", "")
                .replace("orders", cluster)
                .replace("'", "")
                .split(" ", -1));
    }
}

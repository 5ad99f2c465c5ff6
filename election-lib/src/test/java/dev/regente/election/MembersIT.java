package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.net.Authority;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.election.net.TlsFiles;
import dev.regente.support.ClusterTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests rule R14 over real sockets and disks: members come and go while the cluster runs. */
class MembersIT {
    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    private final List<String> steps = new ArrayList<>();
    private String first;
    private Path key;

    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("members", directory, 3);
        first = cluster.peers();
        key = directory.resolve("key");
        new SharedKeyFile(key).create();
        cluster.configure((_, node) -> node.security(new Security.SharedKey(key)));
    }

    private String joining(int id) {
        return cluster.peers(1, 2, 3, -id);
    }

    /** Waits until all voters acknowledge one leader. */
    private void awaitVotes() throws Exception {
        Members members = cluster.node(1).members();
        await(() -> {
            List<String> states =
                    members.list().stream().map(Members.Member::state).toList();
            return states.contains("leads, answers") && Collections.frequency(states, "connected") == states.size() - 1;
        });
    }

    private static List<Integer> voters(Members members) throws Exception {
        return members.list().stream()
                .filter(each -> each.role() == Role.VOTER)
                .map(Members.Member::id)
                .sorted()
                .toList();
    }

    @Test
    void oneOfTwoVotersIsReplacedAtOnceIfNobodyRunsTheProtectedAttachment() throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        String two = cluster.peers(1, 2);
        Election alone = cluster.start(1, cluster.peers(1));
        cluster.start(2, two + "/observer");
        alone.members().add(2, cluster.address(2), steps::add);
        cluster.stop(2);
        Election replacing = cluster.builder(2, two)
                .data(directory.resolve("empty"))
                .replacesLostDisk()
                .protectsWritesOf("log")
                .build();
        cluster.add(2, replacing.start());
        await("it votes", () -> replacing.votingState().kind() == VotingState.Kind.VOTING);
    }

    /** Each machine is replaced by one with another number; at the end none of the first nodes is left. */
    @Test
    void allMachinesAreReplacedWhileTheClusterRuns() throws Exception {
        cluster.startAll();
        long token = 0;
        for (int id = 4; id <= 6; id++) {
            cluster.start(id, joining(id));
            Members members = cluster.node(id - 1).members();
            members.add(id, cluster.address(id), steps::add);
            // the old machine is dead when it is removed
            cluster.stop(id - 3);
            members.remove(id - 3, steps::add);
            cluster.awaitLeader();
            long next = cluster.nodes().values().stream()
                    .flatMap(each -> each.lead().stream())
                    .mapToLong(Lead::token)
                    .max()
                    .orElse(0);
            assertThat(next).isGreaterThanOrEqualTo(token);
            token = next;
        }
        assertThat(voters(cluster.node(6).members())).containsExactly(4, 5, 6);
        assertThat(steps).contains("n4 joins as an observer first", "n4 gets its vote", "n1 leaves");

        // they start again with their first settings, in which all others are gone
        cluster.stopAll();
        for (int id = 4; id <= 6; id++) {
            cluster.start(id, joining(id));
        }
        cluster.awaitLeader();
        assertThat(voters(cluster.node(4).members())).containsExactly(4, 5, 6);
    }

    /** A node that was away during all changes learns of them from nodes that it does not know. */
    @Test
    void absentNodeLearnsOfTheChangesFromStrangers() throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.startAll();
        cluster.stop(3);
        for (int id = 4; id <= 5; id++) {
            cluster.start(id, joining(id));
            cluster.node(1).members().add(id, cluster.address(id), steps::add);
        }
        // 1 and 2 end for good: 4 and 5 are a majority only with 3
        cluster.stop(1);
        cluster.stop(2);
        cluster.start(3, first);
        cluster.awaitLeader();
        cluster.node(4).members().remove(1, steps::add);
        cluster.node(4).members().remove(2, steps::add);
        assertThat(voters(cluster.node(3).members())).containsExactly(3, 4, 5);
    }

    /** The observer sends nothing by itself when it stores the list of the next leader. */
    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void idleObserverGetsItsVoteFromTheNextLeader(Algorithm algorithm) throws Exception {
        for (int id = 1; id <= 4; id++) {
            ElectionBuilder node =
                    cluster.builder(id, id == 4 ? joining(4) : first).algorithm(algorithm);
            cluster.add(id, node.build().start());
        }
        cluster.awaitLeader(1, 2, 3);
        Members members = cluster.node(4).members();
        members.add(4, cluster.address(4) + "/observer", steps::add);
        cluster.awaitLeader(1, 2, 3);
        await(() -> cluster.nodes().values().stream()
                .filter(Election::isLeader)
                .anyMatch(leader -> leader.handOff().join().done()));

        members.add(4, cluster.address(4), steps::add);

        assertThat(voters(members)).containsExactly(1, 2, 3, 4);
        awaitVotes();
    }

    @Test
    void leaderHandsOverBeforeItIsRemovedAndKnowsThatItIsOut() throws Exception {
        int leader = cluster.startAll();
        cluster.node(1).members().remove(leader, steps::add);
        awaitExplanation(cluster.node(leader), "no-member-any-more");
        String itsOwn = leader + "=" + cluster.address(leader);
        assertThat(voters(Election.builder("members")
                        .peers(itsOwn)
                        .security(new Security.SharedKey(key))
                        .members()))
                .as("it knows whom to ask")
                .hasSize(2)
                .doesNotContain(leader);
        cluster.stop(leader);
        cluster.awaitLeader();
        assertThat(steps).anyMatch(step -> step.contains("transfers the leadership first"));
    }

    @Test
    void impossibleChangesAreRefusedWithTheReason() throws Exception {
        cluster.startAll();
        Members members = cluster.node(1).members();
        assertThatThrownBy(() -> members.add(2, cluster.address(4), steps::add)).hasMessageContaining("a new number");
        assertThatThrownBy(() -> members.add(9, cluster.address(2), steps::add)).hasMessageContaining("n2 is at");
        assertThatThrownBy(() -> members.move(9, cluster.address(4), steps::add))
                .hasMessageContaining("is not a member");
        assertThatThrownBy(() -> members.move(3, cluster.address(2), steps::add))
                .hasMessageContaining("n2 is at");
        assertThatThrownBy(() -> members.add(9, "127.0.0.1:0", steps::add)).hasMessageContaining("port");
        Members strangers = Election.builder("members").peers(first).members();
        assertThatThrownBy(strangers::list)
                .hasMessageContaining("no node answers")
                .hasMessageContaining("key");
        assertThat(voters(members)).containsExactly(1, 2, 3);
    }

    @Test
    void removalThatWouldLoseTheMajorityIsRefusedUnlessForced() throws Exception {
        cluster.startAll();
        awaitVotes();
        cluster.stop(1);
        cluster.awaitLeader();
        Members members = cluster.node(3).members();
        for (int id : new int[] {2, 3}) {
            assertThatThrownBy(() -> members.remove(id, steps::add))
                    .hasMessageContaining("[n1] does not answer")
                    .hasMessageContaining("--force");
        }
        assertThat(voters(members)).containsExactly(1, 2, 3);

        int follower = cluster.node(2).isLeader() ? 3 : 2;
        members.forced().remove(follower, step -> {
            try {
                if (step.endsWith(" leaves")) {
                    cluster.start(1, first);
                }
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        assertThat(voters(members)).contains(1).hasSize(2);
    }

    /** A voter that was down during a transfer honours the old leader's lease after its restart. So does the loser of a close election. */
    @Test
    void removalWaitsForAVoterThatHonoursAnEarlierLease() throws Exception {
        int old = cluster.startAll();
        awaitVotes();
        int absent = old % 3 + 1;
        int next = absent % 3 + 1;
        cluster.stop(absent);
        await("a transfer", () -> {
            cluster.node(old).handOff(next).join();
            return cluster.node(next).isLeader();
        });
        Members members = cluster.node(next).members();
        assertThatThrownBy(() -> members.remove(old, steps::add)).hasMessageContaining("Start or remove");
        Thread.sleep(1000); // the operator reads the advice
        cluster.start(absent, first);
        members.remove(old, steps::add);
        assertThat(voters(members)).containsExactlyInAnyOrder(absent, next);
        assertThat(steps).anyMatch(step -> step.contains("an earlier leader's lease"));
    }

    @Test
    void removalThatNeedsAConnectedVoterWithAnErasedDiskIsRefused() throws Exception {
        cluster.startAll();
        awaitVotes();
        cluster.stop(1);
        cluster.add(
                1,
                cluster.builder(1, first)
                        .data(directory.resolve("empty"))
                        .build()
                        .start());
        cluster.awaitLeader(2, 3);
        Members members = cluster.node(3).members();
        assertThatThrownBy(() -> members.remove(2, steps::add)).hasMessageContaining("[n1] does not answer");
        assertThat(voters(members)).containsExactly(1, 2, 3);
    }

    @Test
    void numberWithAnotherDiskGetsAVoteOnlyByForceAndThenVotes() throws Exception {
        cluster.startAll();
        Members members = cluster.node(1).members();
        awaitVotes();
        members.remove(2, steps::add);
        cluster.stop(2);
        Files.move(directory.resolve("n2"), directory.resolve("lost"));
        cluster.start(2, first.replace(cluster.address(2), cluster.address(2) + "/observer"));
        assertThatThrownBy(() -> members.add(2, cluster.address(2), steps::add))
                .hasMessageContaining("n2 has another disk");
        assertThat(voters(members)).containsExactly(1, 3);

        members.forced().add(2, cluster.address(2), steps::add);
        awaitVotes();
        cluster.stop(1);
        cluster.awaitLeader();
    }

    /** Nobody calls it, since it has the lowest number, and the others have forgotten its address. */
    @Test
    void nodeThatWasRemovedWhileItWasAwayLearnsOfIt() throws Exception {
        cluster.startAll();
        awaitVotes();
        cluster.stop(1);
        cluster.node(2).members().remove(1, steps::add);
        for (int id = 2; id <= 3; id++) {
            cluster.stop(id);
            cluster.start(id, first);
        }
        Election removed = cluster.start(1, first);
        removed.members().remove(1, steps::add);
        awaitExplanation(removed, "no-member-any-more");
    }

    private Security certificate(Authority authority, int id) throws Exception {
        TlsFiles files = authority.write(directory, "node" + id, "regente://members/" + id, Duration.ofDays(1));
        return Security.tls(files.certificate(), files.key(), files.authority());
    }

    @Test
    void onlyNamedCertificatesOfNodesThatWereNotRemovedChangeTheMembers() throws Exception {
        Authority authority = new Authority("ca");
        Map<Integer, Security> certificates = new TreeMap<>();
        for (int id : new int[] {1, 2, 3, 9}) {
            certificates.put(id, certificate(authority, id));
        }
        IntFunction<Members> as = id -> Election.builder("members")
                .node(id)
                .peers(first)
                .security(certificates.get(id))
                .members();
        for (int id = 1; id <= 3; id++) {
            ElectionBuilder node = cluster.builder(id, first).security(certificates.get(id));
            cluster.add(id, node.membersChangedBy(2, 9).build().start());
        }
        awaitVotes();
        assertThatThrownBy(() -> as.apply(1).remove(3, steps::add)).hasMessageContaining("only the certificates of");
        as.apply(2).remove(2, steps::add);
        assertThatThrownBy(() -> as.apply(2).remove(1, steps::add)).hasMessageContaining("[n2] was removed");
        as.apply(9).remove(1, steps::add);
        assertThat(voters(as.apply(2))).containsExactly(3);
        assertThatThrownBy(() -> cluster.builder(1, first).membersChangedBy(9).build())
                .hasMessageContaining("needs certificates");
    }

    /** Without a key or certificate, only the name tells one cluster from another. */
    @Test
    void anotherClusterIsNotChanged() throws Exception {
        cluster.add(
                1,
                Election.builder("orders")
                        .node(1)
                        .peers("1=" + cluster.address(1))
                        .volatileData()
                        .build()
                        .start());
        cluster.awaitLeader();
        Members wrong =
                Election.builder("mail").peers("1=" + cluster.address(1)).members();
        assertThatThrownBy(wrong::list)
                .hasMessageContaining("belongs to the cluster 'mail', but n1 belongs to 'orders'");
        assertThatThrownBy(() -> wrong.remove(1, steps::add)).hasMessageContaining("'orders'");
        Members right =
                Election.builder("orders").peers("1=" + cluster.address(1)).members();
        assertThat(voters(right)).containsExactly(1);
    }

    /** Node 4 is dead when it is removed, and returns when the cluster has forgotten it. */
    @Test
    void machinesComeAndGoAndAForgottenOneVotesOnlyWhenItIsAddedAgain() throws Exception {
        cluster.startAll();
        Members members = cluster.node(1).members();
        ElectionBuilder fourth =
                cluster.builder(4, first + ",4=" + cluster.address(4)).joinIfRunning();
        cluster.add(4, fourth.build().start());
        await(() -> voters(members).contains(4));
        cluster.awaitLeader();
        cluster.stop(4);
        members.remove(4, step -> {});

        replaceMachines(members, Boolean.getBoolean("regente.long") ? 500 : 100);

        Election forgotten = fourth.build().start();
        cluster.add(4, forgotten);
        await(
                () -> forgotten.explain().toString().matches(".*(was removed|no-member-any-more).*")
                        || voters(members).contains(4),
                forgotten::explain);
        Thread.sleep(1000); // time for a wrong request to join
        assertThat(members.list()).hasSize(3);
        members.add(4, cluster.address(4), step -> {});
        cluster.awaitLeader();
    }

    /** Adds and removes machines, five at a time because a change is mostly waiting. */
    private void replaceMachines(Members members, int count) throws Exception {
        AtomicInteger next = new AtomicInteger(10);
        List<Callable<Void>> lanes = new ArrayList<>();
        for (int place = 5; place <= 9; place++) {
            String address = cluster.address(place);
            lanes.add(() -> {
                for (int id = next.getAndIncrement(); id < 10 + count; id = next.getAndIncrement()) {
                    try (Election machine = cluster.builder(id, first + "," + id + "=" + address + "/observer")
                            .build()) {
                        machine.start();
                        members.add(id, address, step -> {});
                        members.remove(id, step -> {});
                    }
                }
                return null;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Void> lane : threads.invokeAll(lanes, 10, TimeUnit.MINUTES)) {
                lane.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}

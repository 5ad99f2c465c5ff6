package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitVoters;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.net.Authority;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.election.net.TlsFiles;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests rule R14 over real sockets and disks: members come and go while the cluster runs. */
class MembersIT {
    @TempDir
    Path directory;

    private final Map<Integer, Election> running = new TreeMap<>();
    private final List<String> steps = new ArrayList<>();
    private String first;
    private String[] addresses;
    private Path key;
    private Duration lease = Duration.ofMillis(300);

    @BeforeEach
    void chooseAddresses() throws Exception {
        String all = LoopbackPorts.peers(9);
        addresses = all.replaceAll("\\d=", "").split(",");
        first = String.join(",", List.of(all.split(",")).subList(0, 3));
        key = directory.resolve("key");
        new SharedKeyFile(key).create();
    }

    @AfterEach
    void closeAll() {
        running.values().forEach(Election::close);
    }

    private ElectionBuilder node(int id, String peers) {
        return Election.builder("members")
                .node(id)
                .peers(peers)
                .security(new Security.SharedKey(key))
                .heartbeat(Duration.ofMillis(50))
                .timeout(Duration.ofMillis(300))
                .lease(lease)
                .data(directory.resolve("n" + id));
    }

    private Election start(int id, String peers) throws Exception {
        Election node = node(id, peers).build().start();
        running.put(id, node);
        return node;
    }

    private String address(int id) {
        return addresses[id - 1];
    }

    private String joining(int id) {
        return first + "," + id + "=" + address(id) + "/observer";
    }

    private void awaitLeader() throws Exception {
        await(
                () -> running.values().stream().filter(Election::isLeader).count() == 1
                        && running.values().stream()
                                        .map(each -> each.leadership().leader())
                                        .distinct()
                                        .count()
                                == 1,
                () -> running.values().stream().map(Election::explain).toList().toString());
    }

    /** Waits until all voters acknowledge one leader. */
    private void awaitVotes() throws Exception {
        Members members = running.get(1).members();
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
        String two = "1=" + addresses[0] + ",2=" + addresses[1];
        Election alone = start(1, "1=" + addresses[0]);
        Election lost = start(2, two + "/observer");
        alone.members().add(2, addresses[1], steps::add);
        lost.close();
        Election replacing = node(2, two)
                .data(directory.resolve("empty"))
                .replacesLostDisk()
                .protectsWritesOf("log")
                .build();
        running.put(2, replacing.start());
        await("it votes", () -> replacing.votingState().kind() == VotingState.Kind.VOTING);
    }

    /** Each machine is replaced by one with another number; at the end none of the first nodes is left. */
    @Test
    void allMachinesAreReplacedWhileTheClusterRuns() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        awaitVoters(List.copyOf(running.values()));
        long token = 0;
        for (int id = 4; id <= 6; id++) {
            start(id, joining(id));
            Members members = running.get(id - 1).members();
            members.add(id, address(id), steps::add);
            // the old machine is dead when it is removed
            running.remove(id - 3).close();
            members.remove(id - 3, steps::add);
            awaitLeader();
            long next = running.values().stream()
                    .flatMap(each -> each.lead().stream())
                    .mapToLong(Lead::token)
                    .max()
                    .orElse(0);
            assertThat(next).isGreaterThanOrEqualTo(token);
            token = next;
        }
        assertThat(voters(running.get(6).members())).containsExactly(4, 5, 6);
        assertThat(steps).contains("n4 joins as an observer first", "n4 gets its vote", "n1 leaves");

        // they start again with their first settings, in which all others are gone
        running.values().forEach(Election::close);
        for (int id = 4; id <= 6; id++) {
            start(id, joining(id));
        }
        awaitLeader();
        assertThat(voters(running.get(4).members())).containsExactly(4, 5, 6);
    }

    /** A node that was away during all changes learns of them from nodes that it does not know. */
    @Test
    void absentNodeLearnsOfTheChangesFromStrangers() throws Exception {
        start(1, first);
        start(2, first);
        start(3, first);
        awaitVoters(List.copyOf(running.values()));
        running.remove(3).close();
        for (int id = 4; id <= 5; id++) {
            start(id, joining(id));
            running.get(1).members().add(id, address(id), steps::add);
        }
        // 1 and 2 end for good: 4 and 5 are a majority only with 3
        running.remove(1).close();
        running.remove(2).close();
        start(3, first);
        awaitLeader();
        running.get(4).members().remove(1, steps::add);
        running.get(4).members().remove(2, steps::add);
        assertThat(voters(running.get(3).members())).containsExactly(3, 4, 5);
    }

    /** The observer sends nothing by itself when it stores the list of the next leader. */
    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void idleObserverGetsItsVoteFromTheNextLeader(Algorithm algorithm) throws Exception {
        for (int id = 1; id <= 4; id++) {
            ElectionBuilder node = node(id, id == 4 ? joining(4) : first).algorithm(algorithm);
            running.put(id, node.build().start());
        }
        awaitVoters(List.of(running.get(1), running.get(2), running.get(3)));
        Members members = running.get(4).members();
        members.add(4, address(4) + "/observer", steps::add);
        awaitLeader();
        await(() -> running.values().stream()
                .filter(Election::isLeader)
                .anyMatch(leader -> leader.handOff().join().done()));

        members.add(4, address(4), steps::add);

        assertThat(voters(members)).containsExactly(1, 2, 3, 4);
        awaitVotes();
    }

    @Test
    void leaderHandsOverBeforeItIsRemovedAndKnowsThatItIsOut() throws Exception {
        lease = Duration.ofSeconds(10); // it must still lead when it is removed
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        awaitVoters(List.copyOf(running.values()));
        int leader = running.values().stream()
                .filter(Election::isLeader)
                .findFirst()
                .orElseThrow()
                .config()
                .self()
                .number();
        running.get(1).members().remove(leader, steps::add);
        awaitExplanation(running.get(leader), "no-member-any-more");
        String itsOwn = leader + "=" + address(leader);
        assertThat(voters(Election.builder("members")
                        .peers(itsOwn)
                        .security(new Security.SharedKey(key))
                        .members()))
                .as("it knows whom to ask")
                .hasSize(2)
                .doesNotContain(leader);
        running.remove(leader).close();
        awaitLeader();
        assertThat(steps).anyMatch(step -> step.contains("transfers the leadership first"));
    }

    @Test
    void impossibleChangesAreRefusedWithTheReason() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        awaitVoters(List.copyOf(running.values()));
        Members members = running.get(1).members();
        assertThatThrownBy(() -> members.add(2, address(4), steps::add)).hasMessageContaining("a new number");
        assertThatThrownBy(() -> members.add(9, address(2), steps::add)).hasMessageContaining("n2 is at");
        assertThatThrownBy(() -> members.move(9, address(4), steps::add)).hasMessageContaining("is not a member");
        assertThatThrownBy(() -> members.move(3, address(2), steps::add)).hasMessageContaining("n2 is at");
        assertThatThrownBy(() -> members.add(9, "127.0.0.1:0", steps::add)).hasMessageContaining("port");
        Members strangers = Election.builder("members").peers(first).members();
        assertThatThrownBy(strangers::list)
                .hasMessageContaining("no node answers")
                .hasMessageContaining("key");
        assertThat(voters(members)).containsExactly(1, 2, 3);
    }

    @Test
    void removalThatWouldLoseTheMajorityIsRefusedUnlessForced() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        awaitVotes();
        running.remove(1).close();
        awaitLeader();
        Members members = running.get(3).members();
        for (int id : new int[] {2, 3}) {
            assertThatThrownBy(() -> members.remove(id, steps::add))
                    .hasMessageContaining("[n1] does not answer")
                    .hasMessageContaining("--force");
        }
        assertThat(voters(members)).containsExactly(1, 2, 3);

        int follower = running.get(2).isLeader() ? 3 : 2;
        members.forced().remove(follower, step -> {
            try {
                if (step.endsWith(" leaves")) {
                    start(1, first);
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
        lease = Duration.ofSeconds(8);
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        awaitVotes();
        int old = running.get(1).members().list().stream()
                .filter(each -> each.state().equals("leads, answers"))
                .findFirst()
                .orElseThrow()
                .id();
        int absent = old % 3 + 1;
        int next = absent % 3 + 1;
        running.remove(absent).close();
        await("a transfer", () -> {
            running.get(old).handOff(next).join();
            return running.get(next).isLeader();
        });
        Members members = running.get(next).members();
        assertThatThrownBy(() -> members.remove(old, steps::add)).hasMessageContaining("Start or remove");
        Thread.sleep(1000); // the operator reads the advice
        start(absent, first);
        members.remove(old, steps::add);
        assertThat(voters(members)).containsExactlyInAnyOrder(absent, next);
        assertThat(steps).anyMatch(step -> step.contains("an earlier leader's lease"));
    }

    @Test
    void removalThatNeedsAConnectedVoterWithAnErasedDiskIsRefused() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        awaitVotes();
        running.remove(1).close();
        running.put(1, node(1, first).data(directory.resolve("empty")).build().start());
        awaitLeader();
        Members members = running.get(3).members();
        assertThatThrownBy(() -> members.remove(2, steps::add)).hasMessageContaining("[n1] does not answer");
        assertThat(voters(members)).containsExactly(1, 2, 3);
    }

    @Test
    void numberWithAnotherDiskGetsAVoteOnlyByForceAndThenVotes() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        Members members = running.get(1).members();
        awaitVotes();
        members.remove(2, steps::add);
        running.remove(2).close();
        Files.move(directory.resolve("n2"), directory.resolve("lost"));
        start(2, first.replace(address(2), address(2) + "/observer"));
        assertThatThrownBy(() -> members.add(2, address(2), steps::add)).hasMessageContaining("n2 has another disk");
        assertThat(voters(members)).containsExactly(1, 3);

        members.forced().add(2, address(2), steps::add);
        awaitVotes();
        running.remove(1).close();
        awaitLeader();
    }

    /** Nobody calls it, since it has the lowest number, and the others have forgotten its address. */
    @Test
    void nodeThatWasRemovedWhileItWasAwayLearnsOfIt() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        awaitVotes();
        running.remove(1).close();
        running.get(2).members().remove(1, steps::add);
        for (int id = 2; id <= 3; id++) {
            running.remove(id).close();
            start(id, first);
        }
        Election removed = start(1, first);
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
            ElectionBuilder node = node(id, first).security(certificates.get(id));
            running.put(id, node.membersChangedBy(2, 9).build().start());
        }
        awaitVotes();
        assertThatThrownBy(() -> as.apply(1).remove(3, steps::add)).hasMessageContaining("only the certificates of");
        as.apply(2).remove(2, steps::add);
        assertThatThrownBy(() -> as.apply(2).remove(1, steps::add)).hasMessageContaining("[n2] was removed");
        as.apply(9).remove(1, steps::add);
        assertThat(voters(as.apply(2))).containsExactly(3);
        assertThatThrownBy(() -> node(1, first).membersChangedBy(9).build()).hasMessageContaining("needs certificates");
    }

    /** Without a key or certificate, only the name tells one cluster from another. */
    @Test
    void anotherClusterIsNotChanged() throws Exception {
        running.put(
                1,
                Election.builder("orders")
                        .node(1)
                        .peers("1=" + address(1))
                        .volatileData()
                        .build()
                        .start());
        awaitLeader();
        Members wrong = Election.builder("mail").peers("1=" + address(1)).members();
        assertThatThrownBy(wrong::list)
                .hasMessageContaining("belongs to the cluster 'mail', but n1 belongs to 'orders'");
        assertThatThrownBy(() -> wrong.remove(1, steps::add)).hasMessageContaining("'orders'");
        Members right = Election.builder("orders").peers("1=" + address(1)).members();
        assertThat(voters(right)).containsExactly(1);
    }

    /** Node 4 is dead when it is removed, and returns when the cluster has forgotten it. */
    @Test
    void machinesComeAndGoAndAForgottenOneVotesOnlyWhenItIsAddedAgain() throws Exception {
        lease = Duration.ofSeconds(3);
        for (int id = 1; id <= 3; id++) {
            start(id, first);
        }
        awaitVoters(List.copyOf(running.values()));
        Members members = running.get(1).members();
        ElectionBuilder fourth = node(4, first + ",4=" + address(4)).joinIfRunning();
        running.put(4, fourth.build().start());
        await(() -> voters(members).contains(4));
        awaitVoters(List.copyOf(running.values()));
        running.remove(4).close();
        members.remove(4, step -> {});

        replaceMachines(members, Boolean.getBoolean("regente.long") ? 500 : 100);

        Election forgotten = fourth.build().start();
        running.put(4, forgotten);
        await(
                () -> forgotten.explain().toString().matches(".*(was removed|no-member-any-more).*")
                        || voters(members).contains(4),
                forgotten::explain);
        Thread.sleep(1000); // time for a wrong request to join
        assertThat(members.list()).hasSize(3);
        members.add(4, address(4), step -> {});
        awaitVoters(List.copyOf(running.values()));
    }

    /** Adds and removes machines, five at a time because a change is mostly waiting. */
    private void replaceMachines(Members members, int count) throws Exception {
        AtomicInteger next = new AtomicInteger(10);
        List<Callable<Void>> lanes = new ArrayList<>();
        for (String address : List.of(addresses).subList(4, 9)) {
            lanes.add(() -> {
                for (int id = next.getAndIncrement(); id < 10 + count; id = next.getAndIncrement()) {
                    try (Election machine = node(id, first + "," + id + "=" + address + "/observer")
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

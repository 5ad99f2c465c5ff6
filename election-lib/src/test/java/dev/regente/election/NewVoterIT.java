package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.runtime.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests over real sockets and disks that the cluster never depends on the vote of an observer that could not give it. */
class NewVoterIT {
    @TempDir
    Path directory;

    private final Map<Integer, Election> running = new TreeMap<>();
    private String[] addresses;
    private int firstVoters;
    private boolean protectsWrites;

    @BeforeEach
    void chooseAddresses() throws Exception {
        addresses = LoopbackPorts.peers(5).replaceAll("\\d=", "").split(",");
    }

    @AfterEach
    void closeAll() {
        running.values().forEach(Election::close);
    }

    @ParameterizedTest
    @CsvSource({"1, false, 0", "2, true, 0", "3, true, 0", "4, false, 1"})
    void movedObserverGetsItsVoteIfALeaderRemains(int voters, boolean protectsWrites, int stopped) throws Exception {
        this.protectsWrites = protectsWrites;
        int observer = startVotersAndObserver(voters);
        IntStream.rangeClosed(1, stopped).forEach(this::stop);
        restartOnCopy(observer);

        add(observer);

        assertThat(listVoters()).contains(observer);
        awaitLeader();
        for (int id = 1; id <= stopped; id++) {
            start(id);
        }
        awaitVoteOf(observer);
    }

    @Test
    void ordinaryObserverCompletesTheMajorityWhileAVoterIsDown() throws Exception {
        startVotersAndObserver(3);
        stop(1);

        add(4);

        awaitVoteOf(4);
        awaitLeader();
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "remove"})
    void movedObserverGetsNoVoteThatIsNeededWhileAVoterIsDown(String remedy) throws Exception {
        startVotersAndObserver(3);
        stop(1);
        restartOnCopy(4);

        assertRefused(4, "n4 was once moved or restored", "Start or remove [n1] first");

        if (remedy.equals("start")) {
            start(1);
        } else {
            members().remove(1, _ -> {});
        }
        add(4);
        awaitVoteOf(4);
        awaitLeader();
    }

    /** It has regained its vote before its removal, which the leader cannot tell. */
    @Test
    void formerVoterThatWasOnceMovedReturnsOnceAllVotersRun() throws Exception {
        startVotersAndObserver(3);
        add(4);
        awaitVoteOf(4);
        restartOnCopy(4);
        awaitVoteOf(4);
        members().remove(4, _ -> {});
        stop(1);

        assertRefused(4, "n4 was once moved or restored", "Start or remove [n1] first");

        start(1);
        add(4);
        awaitVoteOf(4);
        awaitLeader();
    }

    @Test
    void movedObserverDoesNotBecomeTheSecondVoterIfWritesAreProtected() throws Exception {
        protectsWrites = true;
        startVotersAndObserver(1);
        restartOnCopy(2);

        assertRefused(2, "n2 was once moved or restored", "remove it, and add its machine with a new number");

        stop(2);
        members().remove(2, _ -> {});
        start(3);
        add(3);
        awaitVoteOf(3);
        awaitLeader();
    }

    @Test
    void observerWhoseDirectoryIsGoneGetsNoVoteUntilItIsBack() throws Exception {
        startVotersAndObserver(1);
        try (CapturedLog log =
                new CapturedLog(Class.forName("dev.regente.election.runtime.DiskHealthMonitor"), "LOG")) {
            Files.move(directory.resolve("n2"), directory.resolve("gone"));
            await("the node notices", () -> log.has("cannot vote"));
        }

        assertRefused(2, "its data directory was deleted", "Stop it, then put the directory back");

        stop(2);
        Files.move(directory.resolve("gone"), directory.resolve("n2"));
        start(2);
        add(2);
        awaitVoteOf(2);
        awaitLeader();
    }

    /** Returns the number of the observer. */
    private int startVotersAndObserver(int voters) throws Exception {
        firstVoters = voters;
        int observer = voters + 1;
        for (int id = 1; id <= observer; id++) {
            start(id);
        }
        for (int id = 1; id <= voters; id++) {
            awaitVoteOf(id);
        }
        members().add(observer, addresses[observer - 1] + "/observer", _ -> {});
        await(() -> running.get(observer).leadership().leader().isPresent());
        return observer;
    }

    private void start(int id) throws Exception {
        String peers = IntStream.concat(IntStream.rangeClosed(1, firstVoters), IntStream.of(id))
                .distinct()
                .mapToObj(each -> each + "=" + addresses[each - 1] + (each > firstVoters ? "/observer" : ""))
                .collect(Collectors.joining(","));
        ElectionBuilder node = Election.builder("new-voter")
                .node(id)
                .peers(peers)
                .heartbeat(Duration.ofMillis(50))
                .timeout(Duration.ofMillis(500))
                .withoutWarmUp()
                .data(directory.resolve("n" + id));
        if (protectsWrites) {
            Attachment<?> store = new AttachedStore().attachment;
            node.attach(store).protectsWritesOf(store.name());
        }
        running.put(id, node.build().start());
    }

    private void stop(int id) {
        running.remove(id).close();
    }

    private void restartOnCopy(int id) throws Exception {
        stop(id);
        Path original = Files.move(directory.resolve("n" + id), directory.resolve("original"));
        copyFiles(original, Files.createDirectory(directory.resolve("n" + id)));
        start(id);
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private Members members() {
        return running.get(firstVoters).members();
    }

    private void add(int id) throws Exception {
        members().add(id, addresses[id - 1], _ -> {});
    }

    /** A command that gives the vote is cancelled, because it would wait for a leader for ever. */
    private void assertRefused(int id, String... reason) throws Exception {
        assertThatThrownBy(() -> members().add(id, addresses[id - 1], step -> {
                    if (step.endsWith("gets its vote")) {
                        throw new CancellationException(step);
                    }
                }))
                .isInstanceOf(Members.RefusedException.class)
                .hasMessageContainingAll(reason);
        assertThat(listVoters()).doesNotContain(id);
        awaitLeader();
    }

    private List<Integer> listVoters() throws Exception {
        return members().list().stream()
                .filter(each -> each.role() == Role.VOTER)
                .map(Members.Member::id)
                .toList();
    }

    private void awaitVoteOf(int id) throws Exception {
        await(() -> running.get(id).votingState().kind() == VotingState.Kind.VOTING, running.get(id)::explain);
    }

    private void awaitLeader() throws Exception {
        await("a leader", () -> running.values().stream().anyMatch(Election::isLeader));
    }
}

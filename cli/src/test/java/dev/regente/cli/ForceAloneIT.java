package dev.regente.cli;

import static dev.regente.support.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.cli.sales.Keytool;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionNode;
import dev.regente.election.Eligibility;
import dev.regente.election.Safety;
import dev.regente.election.Security;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import dev.regente.election.platform.StorageException;
import dev.regente.election.runtime.StoppedNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code regente node force-alone} on the directories of real nodes. */
class ForceAloneIT {
    private final PrintStream standardOutput = System.out;
    private final PrintStream standardError = System.err;
    private final InputStream standardInput = System.in;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Map<Integer, Election> running = new TreeMap<>();

    @TempDir
    Path directory;

    private List<String> places;
    private String key;

    @BeforeEach
    void prepare() throws Exception {
        System.setOut(new PrintStream(output, true, UTF_8));
        System.setErr(System.out);
        places = List.of(LoopbackPorts.peers(3).split(","));
        key = directory.resolve("cluster.key").toString();
        run(0, "", "key", key);
    }

    @AfterEach
    void cleanUp() {
        stopAll();
        System.setOut(standardOutput);
        System.setErr(standardError);
        System.setIn(standardInput);
    }

    private String run(int status, String typed, String... arguments) {
        output.reset();
        System.setIn(new ByteArrayInputStream(typed.getBytes(UTF_8)));
        assertThat(Main.runCommand(arguments, System.out, System.out))
                .as(() -> output.toString(UTF_8))
                .isEqualTo(status);
        return output.toString(UTF_8);
    }

    private String force(int status, String... options) {
        // No running node may count as silent because the machine is busy.
        Stream<String> command = Stream.of("node", "force-alone", "--data", data(1).toString(), "--timeout", "60s");
        return run(status, "", Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    private Path data(int id) {
        return directory.resolve("n" + id);
    }

    private ElectionBuilder node(int id, int listed) {
        return Election.builder("orders")
                .node(id)
                .peers(String.join(",", places.subList(0, listed)))
                .security(Security.key(Path.of(key)))
                .withoutWarmUp()
                .data(data(id));
    }

    private Election start(int id, int listed) throws Exception {
        running.put(id, node(id, listed).joinIfRunning().build().start());
        return running.get(id);
    }

    private void startAll(int listed) throws Exception {
        for (int id = 1; id <= listed; id++) {
            start(id, listed);
        }
        running.values().forEach(ForceAloneIT::awaitReady);
        for (int id : running.keySet()) {
            await("node " + id + " has stored a vote", () -> hasStoredVote(id));
        }
    }

    /** A follower knows the leader before it has stored its vote. Its directory is locked, so this reads a copy. */
    private boolean hasStoredVote(int id) throws IOException {
        Path copy = Files.createTempDirectory(directory, "copy");
        try (Stream<Path> files = Files.list(data(id))) {
            for (Path file : files.filter(each -> !each.endsWith("lock")).toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
            try (StoppedNode node = new StoppedNode(copy)) {
                return node.votes().hasTakenPart();
            }
        } catch (NoSuchFileException | StorageException _) {
            return false; // copied during a write
        }
    }

    private static void awaitReady(Election node) {
        await(
                () -> node.leadership().leader().isPresent()
                        && Health.whyNotReady(node).isEmpty(),
                node::explain);
    }

    private void stopAll() {
        running.values().forEach(Election::close);
        running.clear();
    }

    private static String[] awaitAdvisedCommand(Supplier<String> advice) {
        Pattern printed = Pattern.compile("'regente (node force-alone [^']*)'");
        await(() -> printed.matcher(advice.get()).find(), advice);
        String line = printed.matcher(advice.get())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        return EditedSettingsIT.splitArguments(line).toArray(String[]::new);
    }

    @Test
    void printedCommandWorksForAnObserverWhoseClusterIsGone() throws Exception {
        List<String> voters = places;
        places = List.of(voters.get(0), voters.get(1) + "/observer");
        awaitReady(start(1, 2));
        places = voters;
        Election waiting = node(2, 2).build().start();
        running.put(2, waiting);
        await(() -> waiting.leadership().leader().isPresent(), waiting::explain);
        running.remove(1).close();
        String[] command = awaitAdvisedCommand(() -> waiting.whyMute().orElse(""));
        assertThat(waiting.whyMute().orElseThrow()).contains("may hold the last copy");
        stopAll();

        assertThat(run(0, "yes\n", command)).contains("Node 2 is now the only voter");
        running.put(2, node(2, 2).build().start());
        await(running.get(2)::isLeader, running.get(2)::explain);
    }

    @Test
    void printedCommandMakesTheNodeLeadAndDropsTheOthers() throws Exception {
        startAll(3);
        stopAll();
        start(1, 1);
        String[] command = awaitAdvisedCommand(() -> output.toString(UTF_8));
        assertThat(run(1, "yes\n", command)).contains("is in use");
        stopAll();

        byte[] before = Files.readAllBytes(data(1).resolve("voters.journal"));
        for (String typed : List.of("", "\n", "no\n")) {
            assertThat(run(1, typed, command))
                    .contains(
                            "This drops nodes 2 and 3",
                            "is lost",
                            "Tokens can repeat",
                            "was removed",
                            "Nothing was changed");
        }
        assertThat(data(1).resolve("voters.journal")).hasBinaryContent(before);
        assertThat(run(0, "yes\n", command)).contains("Node 1 is now the only voter");
        startAll(1);
        assertThat(running.get(1).leadership().term()).isGreaterThan(1_000_000);

        Election dropped = start(2, 3);
        await(() -> dropped.whyMute().orElse("").contains("'force-alone' has dropped it"), dropped::explain);
        assertThat(dropped.whyMute().orElseThrow()).contains("Which side has the data");
        String address = dropped.config().addresses().get(dropped.config().self());
        assertThatThrownBy(() -> running.get(1).members().add(2, address, step -> {}))
                .hasMessageContainingAll("takes no part", "has dropped it");
        dropped.close();
        Files.move(data(2), directory.resolve("dropped"));
        awaitReady(start(2, 3));
    }

    @Test
    void wrongDirectoryOrCredentialsAreRefused() throws Exception {
        assertThat(force(1, "--yes")).contains("is not the data directory of a node");
        assertThat(data(1)).doesNotExist();
        start(1, 3).close();
        assertThat(force(1, "--yes")).contains("has never taken part");

        startAll(3);
        running.remove(1).close();
        String otherKey = directory.resolve("other.key").toString();
        run(0, "", "key", otherKey);
        assertThat(force(1, "--yes")).contains("cannot tell whether node 2 at");
        assertThat(force(1, "--yes", "--gone", "2,3")).contains("cannot tell whether node 2 at");
        assertThat(force(1, "--yes", "--gone", "2,3", "--key", otherKey)).contains("cannot tell whether node 2 at");
        assertThat(force(1, "--yes", "--gone", "1,2,3", "--key", key + ".missing"))
                .contains("cluster.key.missing");
        assertThat(force(1, "--yes", "--id", "2")).contains("belongs to node 1");
        awaitReady(start(1, 3));
    }

    @Test
    void reportedLeaderIsRefusedWithoutAMajority() throws Exception {
        startAll(3);
        stopAll();
        run(0, "", "node", "force-alone", "--data", data(2).toString(), "--yes");
        // No stall may end this leadership.
        running.put(
                2,
                node(2, 3)
                        .safety(Safety.TOKENS)
                        .timeout(Duration.ofMinutes(5))
                        .build()
                        .start());
        awaitReady(running.get(2));

        String refusal = "reports that node 2 leads";
        assertThat(force(1, "--yes", "--key", key)).contains(refusal);
        assertThat(force(1, "--yes", "--key", key, "--gone", "2,3")).contains(refusal);
        assertThat(force(1, "--yes", "--key", key, "--peers", LoopbackPorts.peers(3)))
                .contains(refusal);
    }

    @Test
    void runningMajorityIsRefusedWithoutALeader() throws Exception {
        startAll(3);
        stopAll();
        for (int id : List.of(2, 3)) {
            running.put(
                    id,
                    node(id, 3)
                            .eligibleWhen(() -> Eligibility.mustNotLead("test"))
                            .build()
                            .start());
        }
        assertThat(force(1, "--yes", "--key", key, "--gone", "2,3"))
                .contains("a majority of the voters runs (nodes 2 and 3)");

        running.remove(3).close();
        force(0, "--yes", "--key", key);
    }

    @Test
    void wipedVoterIsRefusedAfterAChangeOfMembers() throws Exception {
        startAll(1);
        awaitReady(start(2, 2));
        running.remove(1).close();
        Files.move(data(1), directory.resolve("lost"));
        Election wiped = start(1, 2);
        await(() -> wiped.whyMute().orElse("").contains("wiped"), wiped::explain);
        stopAll();

        assertThat(force(1, "--yes")).contains("is new or was wiped");
    }

    @ParameterizedTest
    @CsvSource({"witness, is a witness", "observer, is not among its stored voters"})
    void nodeThatCannotLeadMustBeNamedAsAVoter(String role, String refusal) throws Exception {
        String asVoter = places.get(0);
        places = List.of(asVoter + "/" + role, places.get(1));
        startAll(2);
        stopAll();

        assertThat(force(1, "--yes")).contains(refusal);
        force(0, "--yes", "--peers", asVoter);
    }

    /** Listens at a node's address, and accepts no connection by itself. */
    private ServerSocket listenInPlaceOf(int id) throws IOException {
        return new ServerSocket(
                Integer.parseInt(places.get(id - 1).split(":")[1]), 50, InetAddress.getLoopbackAddress());
    }

    private static void acceptAndClose(ServerSocket proxy) {
        try {
            while (true) {
                proxy.accept().close();
            }
        } catch (IOException e) {
            // The test has closed the proxy.
        }
    }

    @Test
    void votersBehindAProxyCanBeNamedAsGone() throws Exception {
        startAll(3);
        stopAll();
        Keytool made = Keytool.certificate(directory, "one", "uri:regente://orders/1");
        try (ServerSocket own = listenInPlaceOf(1);
                ServerSocket third = listenInPlaceOf(3)) {
            List.of(own, third).forEach(proxy -> new Thread(() -> acceptAndClose(proxy)).start());
            assertThat(force(1, "--yes", "--key", key)).contains("add --gone 1,3");
            assertThat(force(1, "--yes", "--gone", "2,3")).contains("add --gone 1,3");
            assertThat(force(
                            1,
                            "--yes",
                            "--tls-cert=" + made.store(),
                            "--tls-password=" + made.password(),
                            "--tls-ca=" + made.certificate()))
                    .contains("add --gone 1,3");
            force(0, "--yes", "--key", key, "--gone", "1,3");
        }
    }

    @Test
    void timeoutAppliesToAVoterThatHangs() throws Exception {
        startAll(2);
        stopAll();
        try (ServerSocket hanging = listenInPlaceOf(2)) {
            assertThat(run(1, "", "node", "force-alone", "--data", data(1).toString(), "--timeout", "600ms"))
                    .contains(":" + hanging.getLocalPort(), "more than 2400 ms", "raise --timeout");
        }
    }

    /** The command writes two files. Here it is killed between them. */
    @Test
    void interruptedCommandLeavesNoLeaderAndCanBeRepeated() throws Exception {
        startAll(1);
        awaitReady(start(2, 2));
        stopAll();
        Path votes = data(1).resolve("election-term.record");
        byte[] before = Files.readAllBytes(votes);
        force(0, "--yes");
        Files.write(votes, before);
        start(1, 1);
        await(() -> output.toString(UTF_8).contains("'regente node force-alone --data"));
        stopAll();
        String peers = String.join(",", places);
        assertThat(run(0, "", "server", "force-alone", "--data", data(1).toString(), "--peers", peers, "--yes"))
                .contains("only for a server with --store");
        startAll(1);
    }

    @Test
    void printedStepsWorkForNamedElectionsAndEachOneJumps() throws Exception {
        try (ElectionNode first = node(1, 2).buildNode().start();
                ElectionNode second = node(2, 2).buildNode().start()) {
            second.election("known").open();
            awaitReady(first.election("known").open());
        }
        assertThat(force(0, "--yes"))
                .contains("only itself as its peers: " + places.get(0))
                .doesNotContain("--join");
        try (ElectionNode alone = node(1, 1).buildNode().start()) {
            for (String name : List.of("known", "never-opened")) {
                Election election = alone.election(name).open();
                awaitReady(election);
                assertThat(election.leadership().term()).as(name).isGreaterThan(1_000_000);
            }
        }
        Files.move(data(2), directory.resolve("dropped"));
        try (ElectionNode first = node(1, 2).buildNode().start();
                ElectionNode second = node(2, 2).buildNode().start()) {
            for (Election each : List.of(
                    first.election("known").open(), second.election("known").open())) {
                awaitReady(each);
                assertThat(each.leadership().term()).isGreaterThan(1_000_000);
            }
        }
    }
}

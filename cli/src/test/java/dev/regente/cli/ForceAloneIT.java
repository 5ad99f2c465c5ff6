package dev.regente.cli;

import static dev.regente.support.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionNode;
import dev.regente.election.Security;
import dev.regente.election.observe.Health;
import dev.regente.election.tcp.LoopbackPorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        Stream<String> command = Stream.of("node", "force-alone", "--data", data(1).toString());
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
                .foundsOnlyWithAll()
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

    @Test
    void printedCommandMakesTheNodeLeadAndDropsTheOthers() throws Exception {
        startAll(3);
        stopAll();
        start(1, 1);
        Pattern printed = Pattern.compile("'regente (node force-alone [^']*)'");
        await(() -> printed.matcher(output.toString(UTF_8)).find());
        String line = printed.matcher(output.toString(UTF_8))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        String[] command = EditedSettingsIT.splitArguments(line).toArray(String[]::new);
        assertThat(run(1, "yes\n", command)).contains("is in use");
        stopAll();

        byte[] before = Files.readAllBytes(data(1).resolve("voters.journal"));
        for (String typed : List.of("", "\n", "no\n")) {
            assertThat(run(1, typed, command)).contains("This drops nodes 2 and 3", "is lost", "Nothing was changed");
        }
        assertThat(data(1).resolve("voters.journal")).hasBinaryContent(before);
        assertThat(run(0, "yes\n", command)).contains("Node 1 is now the only voter");
        startAll(1);
        assertThat(running.get(1).leadership().term()).isGreaterThan(1_000_000);

        Election dropped = start(2, 3);
        await(() -> dropped.whyMute().orElse("").contains("'force-alone' has dropped it"), dropped::explain);
        assertThat(dropped.whyMute().orElseThrow()).contains("see which side has the data");
        dropped.close();
        Files.move(data(2), directory.resolve("dropped"));
        awaitReady(start(2, 3));
    }

    @Test
    void commandRefusesUnlessItKnowsThatNoVoterHasALeader() throws Exception {
        assertThat(force(1, "--yes")).contains("is not the data directory of a node");
        assertThat(data(1)).doesNotExist();
        start(1, 3).close();
        assertThat(force(1, "--yes")).contains("has never taken part");

        startAll(3);
        running.remove(1).close();
        assertThat(force(1, "--yes", "--key", key))
                .containsAnyOf("a cluster still works", "a majority of the voters runs");
        assertThat(force(1, "--yes")).contains("cannot tell whether node 2 at");
        assertThat(force(1, "--yes", "--key", key + ".missing")).contains("cluster.key.missing");
        assertThat(force(1, "--yes", "--key", key, "--peers", LoopbackPorts.peers(3)))
                .containsAnyOf("a cluster still works", "a majority of the voters runs");
        assertThat(force(1, "--yes", "--id", "2")).contains("belongs to node 1");
        awaitReady(start(1, 3));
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
        run(0, "", "server", "force-alone", "--data", data(1).toString(), "--peers", String.join(",", places), "--yes");
        startAll(1);
    }

    @Test
    void eachNamedElectionJumpsEvenIfTheNodeNeverOpenedIt() throws Exception {
        try (ElectionNode first = node(1, 2).buildNode().start();
                ElectionNode second = node(2, 2).buildNode().start()) {
            second.election("known").open();
            awaitReady(first.election("known").open());
        }
        force(0, "--yes");
        try (ElectionNode alone = node(1, 1).buildNode().start()) {
            for (String name : List.of("known", "never-opened")) {
                Election election = alone.election(name).open();
                awaitReady(election);
                assertThat(election.leadership().term()).as(name).isGreaterThan(1_000_000);
            }
        }
    }
}

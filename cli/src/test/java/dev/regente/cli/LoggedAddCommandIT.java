package dev.regente.cli;

import static dev.regente.support.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.Members;
import dev.regente.election.Role;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that is no member logs a command, which gives it the role in its settings. */
class LoggedAddCommandIT {
    private static final Pattern COMMAND = Pattern.compile("'regente (node add [0-9][^']*)'");

    private final PrintStream standardError = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final List<Election> nodes = new ArrayList<>();

    @TempDir
    Path directory;

    @BeforeEach
    void captureLog() {
        System.setErr(new PrintStream(log, true, UTF_8));
    }

    @AfterEach
    void cleanUp() {
        nodes.forEach(Election::close);
        System.setErr(standardError);
    }

    /** Starts a node with a new disk. */
    private Election start(int id, String peers) throws Exception {
        Election node = Election.builder("orders")
                .node(id)
                .peers(peers)
                .withoutWarmUp()
                .data(directory.resolve("disk" + nodes.size()))
                .build();
        nodes.add(node);
        return node.start();
    }

    private static void awaitReady(Election node) {
        await(
                () -> node.leadership().leader().isPresent()
                        && Health.whyNotReady(node).isEmpty(),
                node::explain);
    }

    private static int run(String command) {
        return Main.runCommand(
                EditedSettingsIT.splitArguments(command + " --timeout 60s").toArray(String[]::new),
                System.out,
                System.err);
    }

    /** Node 2 was a voter and is removed; node 3 is new. */
    @ParameterizedTest
    @CsvSource({"2, VOTER, true", "2, OBSERVER, false", "3, VOTER, false", "3, WITNESS, false", "3, OBSERVER, false"})
    void loggedCommandAddsTheNode(int id, Role role, boolean needsForce) throws Exception {
        String[] places = LoopbackPorts.peers(3).split(",");
        Election first = start(1, places[0] + "," + places[1]);
        try (Election second = start(2, places[0] + "," + places[1])) {
            awaitReady(second);
            first.members().remove(2, step -> {});
        }
        log.reset();

        Election added = start(id, places[0] + "," + places[id - 1] + "/" + role);
        Matcher logged = COMMAND.matcher("");
        await(
                () -> logged.reset(log.toString(UTF_8))
                        .results()
                        .anyMatch(each -> each.group().contains("--force") == needsForce),
                () -> log.toString(UTF_8));
        String command = logged.reset()
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .group(1);
        if (needsForce) {
            assertThat(run(command.replace(" --force", ""))).isOne();
        }
        assertThat(run(command)).as(() -> log.toString(UTF_8)).isZero();

        awaitReady(added);
        assertThat(first.members().list()).extracting(Members.Member::role).containsExactly(Role.VOTER, role);
    }
}

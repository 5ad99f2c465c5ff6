package dev.regente.cli.sales;

import static dev.regente.cli.sales.OperatedServers.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.InProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands that three servers with certificates print, as they are printed, and then looks for every sale. The
 * paths contain a space.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a graceful shutdown needs SIGTERM")
class FollowedAdviceIT {
    private static final Map<Integer, List<String>> CERTIFICATES = new HashMap<>();

    @TempDir
    static Path directory;

    private static OperatedServers servers;

    @BeforeAll
    static void startServers() throws Exception {
        Path trusted = Files.createFile(directory.resolve("trusted nodes.pem"));
        for (int id = 1; id <= 3; id++) {
            Keytool made = Keytool.certificate(directory, "n" + id, "uri:regente://sales/" + id);
            Files.write(trusted, Files.readAllBytes(made.certificate()), StandardOpenOption.APPEND);
            CERTIFICATES.put(
                    id,
                    List.of("--tls-cert=" + made.store(), "--tls-password=" + made.password(), "--tls-ca=" + trusted));
        }
        servers = new OperatedServers(directory, id -> join(CERTIFICATES.get(id), List.of("--algorithm=ring")));
        for (int id = 1; id <= 3; id++) {
            servers.start(id, servers.peers(1, 2, 3));
        }
    }

    @AfterAll
    static void stopServers() {
        servers.close();
    }

    @BeforeEach
    void sell() throws Exception {
        servers.awaitReady(1, 2, 3);
        servers.sell(1);
        servers.takeLines();
    }

    private static void assertRejoins(int id) throws Exception {
        servers.awaitReady(id);
        servers.sell(id);
        servers.awaitAllSalesOn(id);
    }

    private static void moveDataAway(int id) throws Exception {
        Files.move(
                servers.data(id), Files.createTempDirectory(directory, "away").resolve("data"));
    }

    @Test
    void wipedDisk() throws Exception {
        servers.stop(2);
        moveDataAway(2);
        servers.startAgain(2);
        List<String> replace = servers.awaitCommand(2, "replace");
        assertThat(servers.awaitLine(2, "server replace")).contains("WARN", "was wiped or replaced", "Stop this node");
        assertThat(servers.awaitLine(1, "was wiped or replaced")).contains("WARN");
        servers.stop(2);

        InProcess.run(0, replace);
        servers.startAgain(2);
        assertRejoins(2);
    }

    @Test
    void missingFile() throws Exception {
        servers.stop(2);
        Files.delete(servers.data(2).resolve("election-term.record"));
        servers.startAgain(2);
        List<String> replace = servers.awaitCommand(2, "replace");
        assertThat(servers.awaitLine(2, "server replace")).contains("Move the directory away");
        servers.stop(2);

        moveDataAway(2);
        InProcess.run(0, replace);
        servers.startAgain(2);
        assertRejoins(2);
    }

    @Test
    void removedNodeAndItsNewAddress() throws Exception {
        List<String> ofMember = join(List.of("--id=1"), CERTIFICATES.get(1));
        InProcess.run(0, join(List.of("server", "remove", "3", "--timeout=5s", "--peers", servers.peers(1)), ofMember));
        servers.sell(1);
        List<String> add = servers.awaitCommand(3, "add");
        assertThat(servers.awaitLine(3, "server add"))
                .contains("was removed", "on a member's machine, with that node's --id and --tls options");
        InProcess.run(0, join(add, ofMember));
        assertRejoins(3);

        servers.stop(3);
        servers.chooseNewAddress(3);
        servers.start(3, servers.peers(1, 2, 3));
        assertThat(InProcess.run(0, servers.awaitCommand(3, "move")))
                .containsPattern("3 +voter +" + servers.peers(3).substring(2));
        assertRejoins(3);
    }
}

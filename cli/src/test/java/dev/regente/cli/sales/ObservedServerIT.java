package dev.regente.cli.sales;

import static dev.regente.cli.sales.OperatedServers.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.InProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The only voting server has an observer, and a damaged file. The test does what the refused start says. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a graceful shutdown needs SIGTERM")
class ObservedServerIT {
    @TempDir
    Path directory;

    @Test
    void observerFollowsAgainAfterARestoreAndThenRescuesAllSales() throws Exception {
        try (OperatedServers servers = new OperatedServers(directory, id -> List.of())) {
            String peers = servers.peers(1, 2) + "/observer";
            servers.start(1, peers);
            servers.start(2, peers);
            sellAndStopVoter(servers);

            Files.delete(servers.data(1).resolve("election-term.record"));
            servers.startAgain(1);
            assertThat(servers.awaitLine(1, "All sales can be kept"))
                    .contains("so stop it, move its directory away too")
                    .doesNotContain("force-alone");
            servers.stop(1);
            restoreAsAdvised(servers, 1);
            servers.stop(2);
            Files.move(servers.data(2), directory.resolve("observed"));
            servers.startAgain(1);
            servers.startAgain(2);
            sellAndStopVoter(servers);

            Files.writeString(servers.data(1).resolve("sales.db"), "damaged".repeat(100));
            Files.delete(servers.data(1).resolve("replica-journal.journal"));
            servers.startAgain(1);
            List<String> force = fill(servers.awaitCommand(1, "force-alone"), "DIR", servers.data(2));
            servers.stop(1);
            servers.stop(2);
            InProcess.run(0, join(force, List.of("--yes")));
            servers.startAgain(2);
            servers.sell(2);
            servers.awaitAllSalesOn(2);

            // The operator has not corrected the peers, which still list this node as an observer.
            servers.stop(2);
            servers.takeLines();
            Files.delete(servers.data(2).resolve("replica-journal.journal"));
            servers.startAgain(2);
            assertThat(servers.awaitLine(2, "can be kept"))
                    .contains("Start the server with only itself in --peers")
                    .doesNotContain("observer");
            servers.stop(2);
            restoreAsAdvised(servers, 2);
            servers.start(2, servers.peers(2));
            servers.awaitAllSalesOn(2);
        }
    }

    private void restoreAsAdvised(OperatedServers servers, int id) throws Exception {
        Path rescued = directory.resolve("rescued " + id + ".db");
        InProcess.run(0, fill(servers.awaitCommand(id, "backup"), "FILE", rescued));
        Files.move(servers.data(id), directory.resolve("damaged " + id));
        InProcess.run(0, fill(servers.awaitCommand(id, "restore"), "FILE", rescued));
    }

    private static void sellAndStopVoter(OperatedServers servers) throws Exception {
        servers.awaitReady(1, 2);
        servers.sell(1);
        servers.awaitAllSalesOn(2);
        servers.stop(1);
        servers.takeLines();
    }

    private static List<String> fill(List<String> command, String placeholder, Path value) {
        return command.stream()
                .map(word -> word.equals(placeholder) ? value.toString() : word)
                .toList();
    }
}

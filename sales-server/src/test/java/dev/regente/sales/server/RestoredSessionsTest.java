package dev.regente.sales.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.Session;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class RestoredSessionsTest {
    @TempDir
    Path dir;

    /** Whoever logged out after the backup was written stays logged out. */
    @Test
    void restoredBackupHasNoSessions() {
        Value.Bytes token = Value.of(new byte[] {1});
        Cpf ana = new Cpf(TestCluster.ANA);
        Path backup = dir.resolve("backup.db");
        try (SalesDatabase database = SalesDatabase.open(backup, "n1")) {
            database.apply(List.of(
                    new SalesDatabase.CommittedEntry(
                            1, CommandCodec.encode(DemoData.createLoadCommandWithFixedDates("hash"))),
                    new SalesDatabase.CommittedEntry(
                            2, CommandCodec.encode(new Command.OpenSession(new Session(token, ana, 100), 1)))));
            assertThat(database.findLogin(token)).isPresent();
        }
        Path data = dir.resolve("n2");
        int status = new CommandLine(new ServerCommand())
                .execute("restore", "--from", backup.toString(), "--data", data.toString(), "--id", "2");
        assertThat(status).isZero();
        try (SalesDatabase restored = SalesDatabase.open(data.resolve("sales.db"), "n2")) {
            assertThat(restored.findLogin(token)).isEmpty();
            assertThat(restored.read(view -> view.findUser(ana)).isPresent()).isTrue();
            assertThat(restored.appliedIndex()).isEqualTo(2);
        }
    }
}

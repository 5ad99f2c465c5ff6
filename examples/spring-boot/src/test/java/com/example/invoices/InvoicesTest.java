package com.example.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.LeaderElection;
import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bean alone with a fake election: without ports and threads, in milliseconds. */
class InvoicesTest {
    @TempDir
    Path directory;

    private Invoices invoices(LeaderElection election) {
        return new Invoices(election, directory.resolve("invoices.txt"));
    }

    @Test
    void leaderWritesInvoiceWithItsToken() throws Exception {
        invoices(FakeElection.leading()).write();
        assertThat(directory.resolve("invoices.txt")).content().startsWith("token 7, invoice of ");
    }

    @Test
    void writeOfOlderLeaderIsRejected() throws Exception {
        invoices(FakeElection.leading()).write();
        Invoices older = invoices(FakeElection.withoutLeader().lead(6));
        assertThatThrownBy(older::write).isInstanceOf(StaleTokenException.class);
    }

    @Test
    void followerWritesNothing() throws Exception {
        assertThatThrownBy(invoices(FakeElection.following())::write).isInstanceOf(NotLeaderException.class);
        assertThat(directory.resolve("invoices.txt")).doesNotExist();
    }
}

package com.example.invoices;

import dev.regente.election.LeaderElection;
import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.FileGuard;
import dev.regente.election.spring.CurrentSlot;
import dev.regente.election.spring.LeaderOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Writes an invoice at each scheduled time, on the instance that is the leader at that time. */
@Component
public class Invoices {
    private final LeaderElection election;
    private final Path file;
    private final FencingGuard guard;

    public Invoices(LeaderElection election, @Value("${invoices.file}") Path file) {
        this.election = election;
        this.file = file.toAbsolutePath();
        this.guard = FileGuard.open(this.file.resolveSibling("guard"));
    }

    /**
     * Appends one invoice to the file, together with this leader's fencing token. If this instance has been replaced as
     * the leader and does not know it yet, the guard rejects its outdated token.
     */
    @Scheduled(cron = "${invoices.cron}")
    @LeaderOnly(catchUp = 10)
    public void write() throws IOException {
        Instant due = CurrentSlot.get().orElseGet(Instant::now);
        boolean written = election.tryAsLeader(token -> guard.run(
                token,
                () -> Files.writeString(
                        file,
                        "token " + token + ", invoice of " + due + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND)));
        if (!written) {
            throw new NotLeaderException("the invoice of " + due + " was not written");
        }
    }
}

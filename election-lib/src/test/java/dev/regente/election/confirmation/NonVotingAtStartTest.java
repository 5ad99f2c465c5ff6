package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code Election.start()} returns before the node's first write is durable. Whether the node says that it may vote
 * must not depend on how long that write takes.
 */
class NonVotingAtStartTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final long IDENTITY = 1;

    enum Disk {
        NEW,
        ADMITTED,
        RESTORED_FROM_COPY
    }

    @ParameterizedTest
    @CsvSource({
        "3, NEW, a new disk",
        "3, RESTORED_FROM_COPY, its data directory returned from a copy",
        "3, ADMITTED,",
        "1, NEW,",
        "1, RESTORED_FROM_COPY,",
        "1, ADMITTED,"
    })
    void reasonIsTheSameBeforeAndAfterTheFirstWriteIsDurable(int voters, Disk disk, String expected) {
        RecordedEffects effects = new RecordedEffects();
        ElectionKernel kernel =
                new ElectionKernel(RoundTimes.settings(N1, Roster.of(voters), SafetyLevel.LEASED), BullyNominator::new);
        assertThat(kernel.findNonVotingReason()).as("before the disk is read").isNull();

        kernel.on(new Event.Started<>(contentsOf(disk), IDENTITY), effects);
        String whileWriting = kernel.findNonVotingReason();
        kernel.on(new Event.Durable<>(effects.lastTicket()), effects);

        assertThat(whileWriting).isEqualTo(kernel.findNonVotingReason());
        if (expected == null) {
            assertThat(whileWriting).isNull();
        } else {
            assertThat(whileWriting).startsWith(expected);
        }
    }

    @Test
    void onlyVoterNamesAFirstWriteThatHangsAndThenFails() {
        RecordedEffects effects = new RecordedEffects();
        ElectionKernel kernel =
                new ElectionKernel(RoundTimes.settings(N1, Roster.of(1), SafetyLevel.LEASED), BullyNominator::new);
        kernel.on(new Event.Started<>(contentsOf(Disk.NEW), IDENTITY), effects);
        assertThat(kernel.findObstacle().cause()).isEqualTo(NonVoting.Cause.STARTING);
        kernel.on(new Event.Asked<>(new ElectionAsk.DiskProblem("a write hangs")), effects);
        assertThat(kernel.findObstacle().toRecordedText()).isEqualTo("a write hangs");
        kernel.on(new Event.PersistFailed<>(effects.lastTicket(), "no space"), effects);
        assertThat(kernel.findObstacle().cause()).isEqualTo(NonVoting.Cause.WRITE_FAILED);
    }

    private static Restored contentsOf(Disk disk) {
        if (disk == Disk.NEW) {
            return new Restored(Map.of(), 0);
        }
        TermRecord empty = TermRecord.createEmpty(N1, IDENTITY);
        TermRecord record = empty.with(empty.disk().asAdmitted());
        return new Restored(Map.of(TermRecord.STORE, List.of(record.toValue())), disk == Disk.ADMITTED ? 0 : 7);
    }
}

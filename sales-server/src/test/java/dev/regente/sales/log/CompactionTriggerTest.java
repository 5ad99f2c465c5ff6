package dev.regente.sales.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Value;
import dev.regente.sales.replica.ReplicaLog;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Crosses the thresholds of 10 entries and of 1,000 bytes, each alone. */
class CompactionTriggerTest {
    private static final int OVERHEAD_BYTES = 24;

    private final CompactionTrigger trigger = new CompactionTrigger(10, 1_000);

    private static ReplicaLog createLog(int entries, int entryBytes) {
        return ReplicaLog.fromJournal(IntStream.rangeClosed(1, entries)
                .<Value>mapToObj(index -> Value.rec("append")
                        .with("index", index)
                        .with("term", 1)
                        .with("payload", Value.of(new byte[entryBytes - OVERHEAD_BYTES])))
                .toList());
    }

    private void assertDueAfter(int entries, int entryBytes) {
        for (int i = 0; i < entries; i++) {
            assertThat(trigger.resetIfDue()).as("after %s entries", i).isFalse();
            trigger.addEntry(entryBytes);
        }
        assertThat(trigger.resetIfDue()).isTrue();
        assertThat(trigger.resetIfDue()).as("only once").isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, 30, 10", "9, 30, 1", "10, 30, 0", "0, 250, 4", "1, 999, 1", "1, 1000, 0"})
    void restartContinuesFromTheStoredLog(int stored, int entryBytes, int dueAfter) {
        trigger.measure(createLog(stored, entryBytes));
        assertDueAfter(dueAfter, entryBytes);
    }

    @ParameterizedTest
    @CsvSource({"4, 30, 6", "12, 30, 5", "1, 250, 3", "4, 250, 2"})
    void keptEntriesCountForAtMostHalfAThreshold(int kept, int entryBytes, int dueAfter) {
        trigger.measureAfterCompaction(createLog(kept, entryBytes));
        assertDueAfter(dueAfter, entryBytes);
    }
}

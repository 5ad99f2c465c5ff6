package dev.regente.sales.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SnapshotDownloadTrackerTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final int BYTES = 10;

    private final Map<NodeId, Long> logEnds = new HashMap<>();
    private final AtomicInteger givenUp = new AtomicInteger();
    private long applied;
    private final SnapshotDownloadTracker receivers = new SnapshotDownloadTracker(
            5_000, () -> applied * BYTES, node -> logEnds.getOrDefault(node, 0L), givenUp::incrementAndGet);

    private long truncatableAt(long index, long nanos) {
        applied = index;
        return receivers.updateCompactionLimit(index, nanos);
    }

    @Test
    void allAppliedEntriesAreTruncatableWithoutReceiver() {
        assertThat(truncatableAt(100, 0)).isEqualTo(100);
        assertThat(truncatableAt(200, 0)).isEqualTo(200);
    }

    @Test
    void entriesAfterCopyAreKeptUntilReceiverHasThem() {
        truncatableAt(100, 0);
        receivers.add(ONE, 150, 0);
        assertThat(truncatableAt(200, 0)).isEqualTo(150);
        assertThat(truncatableAt(300, 0)).as("not now").isZero();
        logEnds.put(ONE, 180L);
        assertThat(truncatableAt(400, 0)).as("it is on its way").isZero();
        logEnds.put(ONE, 490L);
        assertThat(truncatableAt(500, 0)).as("it follows").isEqualTo(490);
        assertThat(givenUp).hasValue(0);
    }

    @Test
    void logEndOfLostDiskIsIgnoredForNewDisk() {
        logEnds.put(ONE, 160L);
        receivers.add(ONE, 150, 0);
        assertThat(truncatableAt(200, 0)).isEqualTo(150);
    }

    @Test
    void receiverIsDroppedIfLogGrowsTooLarge() {
        truncatableAt(100, 0);
        receivers.add(ONE, 100, 0);
        receivers.add(TWO, 100, 0);
        assertThat(truncatableAt(600, 0)).isEqualTo(100);
        assertThat(givenUp).hasValue(0);
        assertThat(truncatableAt(601, 0)).isEqualTo(601);
        assertThat(givenUp).as("both take the same copy").hasValue(2);
    }

    @Test
    void receiverThatKeepsUpIsNeverDropped() {
        receivers.add(ONE, 0, 0);
        for (long index = 100; index <= 10_000; index += 100) {
            logEnds.put(ONE, index - 1);
            assertThat(truncatableAt(index, 0)).isEqualTo(index - 1);
        }
        assertThat(givenUp).hasValue(0);
    }

    /** The copy was successful: if the node stops later, its log is not kept, and no failed copy is reported. */
    @Test
    void receiverThatStopsAfterCatchingUpDoesNotKeepLog() {
        receivers.add(ONE, 50, 0);
        logEnds.put(ONE, 99L);
        assertThat(truncatableAt(100, 0)).isEqualTo(99);
        assertThat(truncatableAt(200, 0)).isEqualTo(200);
        assertThat(truncatableAt(10_000, 0)).isEqualTo(10_000);
        assertThat(givenUp).hasValue(0);
    }

    @Test
    void silentReceiverIsForgotten() {
        receivers.add(ONE, 50, 0);
        assertThat(truncatableAt(100, SnapshotDownloadTracker.SILENCE_NANOS)).isEqualTo(50);
        assertThat(truncatableAt(200, SnapshotDownloadTracker.SILENCE_NANOS + 1))
                .isEqualTo(200);
    }

    /** After a slow copy, several checks are due at once. */
    @Test
    void entriesAddedDuringCopyDoNotTriggerTruncation() {
        receivers.add(ONE, 50, 0);
        applied = 400;
        receivers.recordLogSize(400);
        receivers.add(ONE, 50, 0);
        assertThat(truncatableAt(400, 0)).isZero();
    }
}

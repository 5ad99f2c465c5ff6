package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an hourly job while the clock of its leader is ahead, in each store. */
class EarlySlotsTest {
    private static final long HOUR = 3_600;
    private static final long MINUTE = 60;

    @TempDir
    Path directory;

    private SlotStore store(String kind) {
        if (kind.equals("database")) {
            JdbcDataSource database = new JdbcDataSource();
            database.setURL("jdbc:h2:mem:early;DB_CLOSE_DELAY=-1");
            return SlotStore.inDatabase(database);
        }
        return kind.equals("files") ? SlotStore.inFiles(directory) : new JobCluster.Store();
    }

    /**
     * Node 1 leads for the first hours, and its clock is ahead in the given minutes. Then node 2 leads, with the right time.
     *
     * @param wrong the minutes in which the clock is ahead
     */
    @ParameterizedTest
    @CsvSource({
        "files, 24, 100 101",
        "database, 24, 100 101",
        "memory, 24, 100",
        "memory, 3, 100 101 102",
        "memory, 24, 119 120",
        "memory, 8760, 100",
        "memory, 24, 100 150 170 190",
        "memory, 24, 0"
    })
    @Tag("slow")
    void eachHourRunsOnceAlthoughClockWasAhead(String kind, long hoursAhead, String wrong) {
        JobCluster nodes = new JobCluster(Duration.ofHours(1), store(kind));
        List<Long> ahead = List.of(wrong.split(" ")).stream().map(Long::valueOf).toList();
        nodes.lead(1, 1);
        for (long minute = 0; minute < 30 * 60; minute++) {
            if (minute == 200) {
                nodes.lead(2, 2);
            }
            long skew = minute < 200 && ahead.contains(minute) ? hoursAhead * HOUR : 0;
            nodes.at(minute * MINUTE + skew).poll(minute < 200 ? 1 : 2);
        }
        List<Long> slots = nodes.ran.stream()
                .map(line -> Long.valueOf(line.split(" ")[1]) / HOUR)
                .toList();
        assertThat(slots).doesNotHaveDuplicates();
        assertThat(slots).containsAll(LongStream.range(1, 30).boxed().toList());
    }

    /** The leader goes on after the failure, so only its death between the take and the gap could leave the job waiting. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void gapIsStoredWhicheverCallFails(boolean isCarriedOut) {
        for (int failing = 0; failing < 20; failing++) {
            JobCluster.Store rows = new JobCluster.Store();
            int[] callsLeft = {-1};
            JobCluster nodes = new JobCluster(Duration.ofHours(1), new SlotStore() {
                @Override
                public Optional<Slot> read(String job) throws IOException {
                    failIf(callsLeft[0]-- == 0);
                    return rows.read(job);
                }

                @Override
                public boolean replace(String job, Slot expected, Slot slot) throws IOException {
                    boolean fails = callsLeft[0]-- == 0;
                    boolean isWritten = (!fails || isCarriedOut) && rows.replace(job, expected, slot);
                    failIf(fails);
                    return isWritten;
                }
            });
            nodes.lead(1, 1);
            nodes.at(HOUR).poll(1);
            callsLeft[0] = failing;
            nodes.at(24 * HOUR).poll(1, 1);
            callsLeft[0] = -1;
            nodes.at(2 * HOUR).poll(1);
            assertThat(nodes.ran).as("call %d fails", failing).containsExactly("n1 3600", "n1 86400", "n1 7200");
        }
    }

    private static void failIf(boolean fails) throws IOException {
        if (fails) {
            throw new IOException("the connection broke");
        }
    }

    @Test
    void jobThatWaitsForASlotOfTheFutureSaysSo() {
        JobCluster nodes = new JobCluster(Duration.ofHours(1));
        nodes.store.rows.put("job", new SlotStore.Slot(Instant.ofEpochSecond(24 * HOUR), 1, true));
        nodes.lead(2, 2);
        nodes.at(2 * HOUR).poll(2);
        assertThat(nodes.jobs.get(2).whyNotRunning().orElseThrow()).contains("until after 1970-01-02T00:00:00Z");
        nodes.at(25 * HOUR).poll(2);
        assertThat(nodes.jobs.get(2).whyNotRunning()).isEmpty();
    }

    /** The nodes compare their clocks, so the leader knows the right time. */
    @Test
    void clockErrorThatClusterKnowsMovesNoSlot() {
        JobCluster nodes = new JobCluster(Duration.ofHours(1));
        nodes.lead(1, 1);
        nodes.at(HOUR).poll(1);
        nodes.clockAhead = Duration.ofDays(1);
        nodes.at(25 * HOUR + MINUTE).poll(1);
        assertThat(nodes.ran).containsExactly("n1 3600");
        nodes.at(26 * HOUR).poll(1);
        nodes.clockAhead = Duration.ZERO;
        nodes.at(3 * HOUR).poll(1);
        assertThat(nodes.ran).containsExactly("n1 3600", "n1 7200", "n1 10800");
    }
}

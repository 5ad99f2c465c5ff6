package dev.regente.election.schedule;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.support.ReleasedLibraries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One job on two nodes, of which one has the library of the previous release and the other this build. */
@ExtendWith(HeartbeatThreads.class)
class ReleasedJobIT {
    private static final Duration NEVER = Duration.ofHours(1);

    @TempDir
    Path directory;

    private final List<Instant> ran = new ArrayList<>();

    private LongToIntFunction job(boolean isReleased, Duration limit, Consumer<Instant> work) throws Exception {
        Class<?> type =
                isReleased ? ReleasedLibraries.OF_CHECKOUT.loadPrevious(JobOfAnyRelease.class) : JobOfAnyRelease.class;
        assertThat(type == JobOfAnyRelease.class).isNotEqualTo(isReleased);
        return (LongToIntFunction)
                type.getConstructor(Path.class, Duration.class, Consumer.class).newInstance(directory, limit, work);
    }

    @Test
    void releasesTakeTurnsAndAgreeOnTheSchedule() throws Exception {
        List<LongToIntFunction> jobs = List.of(job(true, NEVER, ran::add), job(false, NEVER, ran::add));
        for (int turn = 1; turn <= 12; turn++) {
            int token = turn;
            await(() -> jobs.get(token % 2).applyAsInt(token) > 0);
            Thread.sleep(turn % 3 * 30L); // leaves a gap
        }
        assertThat(ran).isSorted().doesNotHaveDuplicates();
        assertThat(SlotStore.inFiles(directory).read("job/schedule").map(Slot::time))
                .contains(Instant.EPOCH);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachWaitsForARunOfTheOther(boolean releasedRuns) throws Exception {
        LongToIntFunction next = job(!releasedRuns, Duration.ofMillis(1), ran::add);
        List<Integer> runsMeanwhile = new ArrayList<>();
        LongToIntFunction old = job(releasedRuns, NEVER, slot -> {
            await(() -> Instant.now().isAfter(slot.plusMillis(40)));
            for (int i = 0; i < 10; i++) {
                runsMeanwhile.add(next.applyAsInt(2));
            }
        });
        await(() -> old.applyAsInt(1) > 0);
        assertThat(runsMeanwhile).containsOnly(0);
        assertThat(next.applyAsInt(2)).isEqualTo(1);
    }
}

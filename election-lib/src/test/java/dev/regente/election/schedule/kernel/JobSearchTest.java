package dev.regente.election.schedule.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.schedule.kernel.JobSettings.Mode;
import dev.regente.election.schedule.kernel.JobWorld.Bounds;
import dev.regente.election.schedule.kernel.JobWorld.Move;
import dev.regente.election.schedule.kernel.JobWorld.Setup;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Visits every state of a job on two nodes, within a few seconds, changes of the leader and faults. */
@Tag("slow")
class JobSearchTest {
    private static final int MORE = Boolean.getBoolean("regente.long") ? 1 : 0;

    private final Set<Long> visited = new HashSet<>();

    /** Returns the moves to a violation and the violation; or null. */
    private String search(JobWorld world) throws ReflectiveOperationException {
        if (world.violation != null || (world.isAtRest() && !visited.add(Snapshots.fingerprint(world)))) {
            return world.violation;
        }
        List<Move> moves = world.moves();
        for (Move move : moves) {
            JobWorld next = moves.size() == 1 ? world : Snapshots.copy(world);
            next.make(move);
            String found = search(next);
            if (found != null) {
                return move + ", " + found;
            }
        }
        return null;
    }

    @ParameterizedTest
    @CsvSource({
        // mode, catch-up, group, wrong clocks; seconds, elections, faults; a rule without which this search finds a
        // violation
        "PLAIN, 1, false, false, 2, 1, 1, HEARTBEAT_CHANGES_ROW",
        "PLAIN, 1, false, true, 0, 1, 2, ONLY_OWN_OPEN_SLOT",
        "PLAIN, 2, true, false, 1, 0, 2, OWN_ONLY_UNDER_OWN_LOCK",
        "EXACTLY_ONCE, 10000, false, false, 2, 1, 1, FAILURE_LEAVES_OPEN",
        "EXACTLY_ONCE, 10000, true, false, 1, 0, 2, LOCK_BEFORE_CLAIM"
    })
    void promisesHoldInEveryState(
            Mode mode,
            int catchUp,
            boolean group,
            boolean wrongClocks,
            int seconds,
            int elections,
            int faults,
            JobRule rule)
            throws Exception {
        Setup setup = new Setup(mode, false, catchUp, 2, group, wrongClocks ? List.of(0, 4) : List.of());
        assertThat(search(new JobWorld(setup, new Bounds(2, seconds, elections, faults + MORE, false), Set.of())))
                .isNull();
        visited.clear();
        assertThat(search(new JobWorld(setup, new Bounds(2, seconds, elections, faults, false), Set.of(rule))))
                .as("without %s", rule)
                .isNotNull();
    }
}

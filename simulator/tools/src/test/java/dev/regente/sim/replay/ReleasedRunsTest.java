package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.explore.CounterexampleFile;
import dev.regente.sim.explore.system.ExploreTarget;
import dev.regente.sim.run.RunFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that a release recorded replay to the last event. Those of 0.1.0 are only read ({@code ReleasedFilesTest}): its kernels differ. */
class ReleasedRunsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.2/raft",
                "0.3/format-2",
                "0.3/database",
                "0.3/members",
                "0.3/old-disk",
                "0.5/bully-5",
                "0.5/bully-9",
                "0.5/ring-5",
                "0.5/ring-9",
                "0.5/list-ring-101",
                "0.5/textbook-tie",
                "0.6/ring-copies",
                "0.6/bully-5",
                "0.6/ring-5",
                "0.8/message-faults",
                "0.8/repairs",
                "0.8/slow-link",
                "0.9/detector-misses-crash",
                "0.9/failed-disk-is-blamed",
                "0.9/later-delay-hides-earlier",
                "0.9/stalled-write-is-blamed",
                "0.9/late-starter-and-lost-disk",
                "0.9/lease-outlives-two-changes",
                "0.9/notice-for-the-old-disk",
                "0.9/restore-after-growth",
                "0.9/restore-answers-before-members",
                "0.11/distant-preferred-leader",
                "0.11/pausing-preferred-leader",
                "0.11/silent-expiry",
                "0.11/winner-without-lease",
                "0.12/brief-leaderships",
                "0.12/late-acknowledgements",
                "0.12/starved-nodes",
                "0.12/late-refusal",
                "0.12/overtaken-read",
                "0.12/unchanged-row",
                "0.10/deadline-of-a-healed-fault",
                "0.10/hearsay",
                "0.10/probe-of-a-non-voter",
                "0.10/removal-of-the-leader",
                "0.10/slow-preferred-leader",
                "0.10/small-faults",
                "0.10/transfer-to-stopped-follower",
                "0.11/answer-at-the-timeout",
                "0.11/founder-with-failed-disk",
                "0.11/ignored-roles",
                "0.11/late-admission",
                "0.11/ring-leader-returns",
                "0.11/slow-link-and-late-messages",
                "0.12/only-voter-by-a-removed-node"
            })
    void recordedRunReplays(String name) throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/released/" + name + ".run")) {
            RunFile recorded = RunFile.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            assertThat(Replay.replayAndCompare(recorded, line -> {}).differences())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6/classic", "0.6/no-barrier"})
    void counterexampleReplays(String name) throws Exception {
        CounterexampleFile recorded = CounterexampleFile.load(
                Path.of(getClass().getResource("/released/" + name + ".explore").toURI()));

        CounterexampleFile.ReplayResult<?> replay =
                recorded.replay(ExploreTarget.of(recorded).model(), (step, state) -> {});

        assertThat(replay.differences()).isEmpty();
        assertThat(replay.finding()).isNotNull();
    }

    /** A later release may describe a violation in other words. */
    @ParameterizedTest
    @CsvSource({
        "not agreed-leader at 1.199000000 s: in other words, true",
        "not agreed-leader at 1.200000000 s: must always hold, false",
        "another-property at 1.199000000 s: must always hold, false",
        "none, false"
    })
    void replayComparesThePropertyAndTimeButNotTheWordingOfAViolation(String violation, boolean isEqual)
            throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/released/0.5/list-ring-101.run")) {
            RunFile recorded = RunFile.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            RunFile edited = new RunFile(recorded.scenario(), recorded.choices(), recorded.fingerprint(), violation);

            assertThat(Replay.replayAndCompare(edited, line -> {}).differences().isEmpty())
                    .isEqualTo(isEqual);
        }
    }
}

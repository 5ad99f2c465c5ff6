package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of sales nodes that a release recorded replay to the last event. */
class ReleasedRunsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.11/removal-beside-a-lagging-follower",
                "0.11/restore-after-a-replacement",
                "0.12/entry-overtakes-on-a-slow-node",
                "0.12/third-voter-commits-at-once",
                "0.12/vote-with-an-older-list"
            })
    void recordedRunReplays(String name) throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/released/" + name + ".run")) {
            RunFile recorded = RunFile.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            assertThat(Replay.replayAndCompare(recorded, line -> {}).differences())
                    .isEmpty();
        }
    }
}

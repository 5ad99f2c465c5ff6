package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A student's kernel runs on an exercise of the books as a built-in algorithm does. */
class OwnKernelExerciseTest extends CommandTest {
    @TempDir
    Path folder;

    public sealed interface Message {}

    public record Election(int candidate, int hops) implements Message {}

    public record Ack() implements Message {}

    /** The highest id goes round once, past the nodes that do not acknowledge it; the starter then follows it. */
    public static final class Ring extends AlgorithmKernel<Message> {
        private int candidate;
        private int hops;
        private int tried;

        public Ring(Setting setting) {
            super(setting);
        }

        @Override
        protected void begin() {
            if (setting.starts()) {
                candidate = self.number();
                sendToNext();
            }
        }

        private void sendToNext() {
            if (++tried < setting.size()) {
                host.send(setting.ahead(tried), new Election(candidate, hops + 1));
                host.startTimer("ack", setting.timeoutNanos(), setting.timeoutNanos());
            }
        }

        @Override
        public void received(NodeId from, Message message, Host<Message> current) {
            if (message instanceof Election election) {
                host.send(from, new Ack());
                candidate = Math.max(self.number(), election.candidate());
                hops = election.hops();
                decide(candidate);
                if (!setting.starts()) {
                    sendToNext();
                }
            } else {
                host.stopTimer("ack");
            }
        }

        @Override
        public void timerFired(String timer, Host<Message> current) {
            sendToNext();
        }

        @Override
        protected void fields(StateFields state) {
            candidate = state.integer("candidate", candidate);
            hops = state.integer("hops", hops);
            tried = state.integer("tried", tried);
        }
    }

    private int run(String cluster, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), """
                until: 1s
                cluster: { algorithm: "class:%s", heartbeat: off, timeout: 2ms, %s }
                network: { latency: 1ms }
                """.formatted(Ring.class.getName(), cluster));
        return sim(Stream.concat(Stream.of("run", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void answerAtTheTimeoutIsInTimeAndTheIdZeroIsShown() throws IOException {
        Path figure = folder.resolve("a.svg");
        String recording = folder.resolve("a.run").toString();
        assertThat(run(
                        "ids: [0, 5, 9, 2], down: [9], starters: [0]",
                        "--steps",
                        "--laps=all",
                        "--svg=" + figure,
                        "--record=" + recording))
                .isZero();
        assertThat(out.toString())
                .contains(
                        "0 sends Election to 5.",
                        "5 gets no answer from 9.",
                        "2 sends Election to 0.",
                        "which the laps leave out: 3.")
                .contains("Leader: 5; all running nodes agree.", "Messages: 7 sent (4 Election, 3 Ack)");
        assertThat(err.toString()).contains("sees the node i as i + 1");
        assertThat(Files.readString(figure)).contains("Lap 1: Election from 0").doesNotContain("Lap 2");
        assertThat(sim("replay", recording)).isZero();
        assertThat(out.toString()).contains("the replay is identical");
    }

    @Test
    void undeclaredRingIsDrawnByRoundsWithAllFields() throws IOException {
        Path figure = folder.resolve("a.svg");
        assertThat(run("ids: [1, 5, 2], starters: [1]", "--steps", "--svg=" + figure))
                .isZero();
        assertThat(out.toString())
                .contains("2 sends Election candidate=5 hops=3 to 1.")
                .doesNotContain("because");
        assertThat(Files.readString(figure)).contains("Round 1").doesNotContain("Lap");
    }

    @Test
    void electWithoutALeaderIsReportedAndWithOneIsReplayed() throws IOException {
        String recording = folder.resolve("a.run").toString();
        assertThat(run(
                        "ids: [0, 5, 2], starters: [0]",
                        "--set=faults=[{ at: 1ms, elect: 2 }, { at: 9ms, elect: 0 }]",
                        "--record=" + recording))
                .isEqualTo(2);
        assertThat(out.toString()).containsOnlyOnce("did not happen").contains("node 2 followed no other node");
        assertThat(sim("replay", recording)).isEqualTo(2);
        assertThat(out.toString()).contains("identical to the recording");
    }

    @Test
    void smallestIdWins() throws IOException {
        assertThat(run("ids: [4, 1, 2], starters: [4], wins: smallest", "--steps"))
                .isZero();
        assertThat(out.toString()).contains("2 sends Election to 4.", "Leader: 1; all running nodes agree.");
    }
}

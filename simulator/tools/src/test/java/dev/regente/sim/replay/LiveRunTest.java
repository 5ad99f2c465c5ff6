package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Waiting;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.live.InteractiveRun;
import dev.regente.sim.run.Move;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Manual steps in a live run: they can be undone, branched and saved, and a replay repeats them to the last bit. */
@Tag("slow")
class LiveRunTest {
    private static InteractiveRun live(long fromNanos) throws IOException {
        return new InteractiveRun(
                ScenarioSource.find("principal-returns").scenario(List.of(ScenarioSetting.parse("until=12s"))),
                fromNanos);
    }

    private static InteractiveRun live() throws IOException {
        return new InteractiveRun(
                ScenarioSource.find("heartbeats").scenario(List.of(ScenarioSetting.parse("until=2s"))), 50_000_000);
    }

    private static Waiting nextMessage(InteractiveRun run) {
        for (int i = 0; i < 200; i++) {
            for (Waiting each : run.simulation().waitingList()) {
                if (each.kind().equals("message")) {
                    return each;
                }
            }
            run.advanceByEvents(1);
        }
        throw new AssertionError("no message was ever under way");
    }

    private static String lastEvent(InteractiveRun run) {
        List<String> lines = run.trace().lines().toList();
        return lines.get(lines.size() - 2);
    }

    @Test
    void chosenMessageIsDeliveredNextOrLost() throws IOException {
        InteractiveRun run = live();
        Waiting delivered = nextMessage(run);
        run.applyMove(Move.Action.HAPPEN, delivered.id(), 0);
        assertThat(lastEvent(run)).contains("\"kind\":\"received\"", "\"type\":\"" + delivered.what() + "\"");
        assertThat(run.simulation().waitingList()).noneMatch(each -> each.id() == delivered.id());
        Waiting lost = nextMessage(run);
        run.applyMove(Move.Action.LOSE, lost.id(), 0);
        assertThat(lastEvent(run)).contains("\"kind\":\"dropped\"", "lost by hand");
    }

    /** A second click on the same button. */
    @Test
    void eventCanBeChosenOnlyOnce() throws IOException {
        InteractiveRun run = live();
        Waiting message = nextMessage(run);
        run.applyMove(Move.Action.LOSE, message.id(), 0);
        for (Move.Action action : List.of(Move.Action.LOSE, Move.Action.HAPPEN)) {
            assertThatThrownBy(() -> run.applyMove(action, message.id(), 0))
                    .hasMessageContaining("is no longer waiting");
        }
        assertThat(run.moves()).hasSize(1);
    }

    @Test
    void chosenTimerFiresAtItsTimeAndNotEarly() throws IOException {
        InteractiveRun run = live();
        Waiting timer = run.simulation().waitingList().stream()
                .filter(each -> each.kind().equals("timer"))
                .reduce((first, second) -> second)
                .orElseThrow();
        run.applyMove(Move.Action.HAPPEN, timer.id(), 0);
        assertThat(lastEvent(run)).contains("\"kind\":\"timer\"", "\"at\":" + timer.atNanos() + ",");
    }

    @Test
    void undoRestoresThePreviousRun() throws IOException {
        InteractiveRun run = live();
        String before = run.trace();
        List<Waiting> waiting = run.simulation().waitingList();
        run.applyMove(Move.Action.CRASH, 1, 0);
        assertThat(run.simulation().isUp(run.simulation().nodes().get(0))).isFalse();
        run.advanceByEvents(20);
        run.undo();
        run.undo();
        assertThat(run.trace()).isEqualTo(before);
        assertThat(run.simulation().waitingList()).isEqualTo(waiting);
        assertThat(run.moves()).isEmpty();
    }

    @Test
    void branchKeepsEarlierEventsAndMoves() throws IOException {
        InteractiveRun run = live();
        run.applyMove(Move.Action.CRASH, 1, 0);
        long crash =
                run.trace().lines().filter(line -> line.contains("\"kind\":")).count() - 1;
        run.advanceByEvents(15);
        List<String> first = run.trace().lines().toList();
        run.applyMove(Move.Action.RESTART, 1, 0);
        run.advanceByEvents(10);
        run.rewindToEvent(crash + 5);
        assertThat(run.moves()).hasSize(1);
        List<String> now = run.trace().lines().toList();
        assertThat(first).startsWith(now.subList(0, now.size() - 1).toArray(String[]::new));
        run.rewindToEvent(crash - 1);
        assertThat(run.moves()).isEmpty();
        assertThatThrownBy(() -> run.rewindToEvent(1_000_000)).hasMessageContaining("there is no event");
    }

    @Test
    void savedRunReplaysIdentically() throws IOException {
        InteractiveRun run = live(2_900_000_000L);
        run.applyMove(Move.Action.PAUSE, 2, 300_000_000);
        run.applyMove(Move.Action.LOSE, nextMessage(run).id(), 0);
        run.advanceByEvents(7);
        run.applyMove(Move.Action.HAPPEN, nextMessage(run).id(), 0);
        run.applyMove(Move.Action.CRASH, 3, 0);
        run.advanceByEvents(30);
        run.applyMove(Move.Action.RESTART, 3, 0);
        RunFile saved = RunFile.parse(run.finishAndRecord().toText());
        assertThat(saved.moves()).hasSize(5);
        Replay.Result again = Replay.replayAndCompare(saved, line -> {});
        assertThat(again.differences()).isEmpty();
        assertThat(new RunFile(saved.scenario(), saved.choices(), saved.fingerprint(), saved.violation()))
                .as("without the moves it is another run")
                .satisfies(other -> assertThat(
                                Replay.replayAndCompare(other, line -> {}).differences())
                        .isNotEmpty());
    }

    @Test
    void cutLinkLosesMessagesUntilItIsHealed() throws IOException {
        InteractiveRun run = live(2_900_000_000L);
        NodeId leader = run.simulation().nodes().get(4);
        NodeId two = run.simulation().nodes().get(1);
        run.applyMove(Move.Action.CUT, 5, 2);
        run.applyMove(Move.Action.CUT, 5, 2);
        assertThat(run.simulation().passes(leader, two)).isFalse();
        assertThat(run.simulation().passes(two, leader)).isFalse();
        run.advanceByEvents(200);
        assertThat(run.trace().lines().anyMatch(line -> line.contains("\"fate\":\"cut\"")))
                .isTrue();
        run.applyMove(Move.Action.HEAL, 2, 5);
        assertThat(run.simulation().passes(leader, two)).isTrue();
        assertThat(run.simulation().passes(two, leader)).isTrue();
        long events = run.simulation().events();
        run.applyMove(Move.Action.HEAL, 2, 5);
        assertThat(run.simulation().events()).as("nothing is cut any more").isEqualTo(events);
        assertReplaysIdentically(run);
    }

    private static InteractiveRun bully(String safety) {
        return new InteractiveRun(
                ScenarioYaml.read(
                        "bully", "until: 20s\ncluster: { algorithm: bully, safety: " + safety + ", nodes: 4 }\n"),
                3_000_000_000L);
    }

    /** Returns the voters that the running nodes knew last, each set once. */
    private static List<String> knownVoters(InteractiveRun run) {
        return run.simulation().nodes().stream()
                .filter(run.simulation()::isUp)
                .map(node -> run.simulation()
                        .kernel(node, "election", ElectionKernel.class)
                        .memberList()
                        .voters()
                        .toString())
                .distinct()
                .toList();
    }

    @Test
    void nodesLeaveAndJoinTheVoters() {
        InteractiveRun run = bully("leased");
        run.applyMove(Move.Action.LEAVE, 4, 0); // the leader, which hands over
        run.advanceByTime(2_000_000_000L);
        assertThat(knownVoters(run)).containsExactly("[n1, n2, n3]");
        run.applyMove(Move.Action.JOIN, 4, 0);
        run.applyMove(Move.Action.LEAVE, 1, 0);
        run.advanceByTime(2_000_000_000L);
        assertThat(knownVoters(run)).as("both changes").containsExactly("[n2, n3, n4]");
        run.undo();
        run.undo();
        run.undo();
        assertThat(knownVoters(run)).containsExactly("[n1, n2, n3]");
        run.applyMove(Move.Action.CRASH, 1, 0);
        run.applyMove(Move.Action.LEAVE, 1, 0);
        run.advanceByTime(20_000_000_000L);
        assertThat(run.firstViolation()).isNull();
        assertThat(knownVoters(run))
                .as("4 has left, and hears no more of them")
                .containsExactly("[n2, n3]", "[n1, n2, n3]");
        assertReplaysIdentically(run);
    }

    @Test
    void votersOfATextbookClusterStay() {
        InteractiveRun run = bully("classic");
        assertThat(run.supportsMembershipChanges()).isFalse();
        assertThatThrownBy(() -> run.applyMove(Move.Action.LEAVE, 4, 0)).hasMessageContaining("and safety classic");
        assertThat(run.moves()).isEmpty();
    }

    @Test
    void endOfAnEarlierPauseDoesNotResumeANode() throws IOException {
        InteractiveRun run = live(2_900_000_000L);
        NodeId two = run.simulation().nodes().get(1);
        run.applyMove(Move.Action.PAUSE, 2, 300_000_000);
        run.advanceByEvents(3);
        run.applyMove(Move.Action.RESUME, 2, 0);
        assertThat(run.simulation().isPaused(two)).isFalse();
        run.applyMove(Move.Action.PAUSE, 2, 5_000_000_000L);
        run.advanceByTime(1_000_000_000);
        assertThat(run.simulation().isPaused(two)).isTrue();
        assertReplaysIdentically(run);
    }

    @Test
    void delayedMessageArrivesLaterByThatTime() throws IOException {
        InteractiveRun run = live();
        Waiting message = nextMessage(run);
        run.applyMove(Move.Action.DELAY, message.id(), 40_000_000);
        assertThat(run.simulation().waitingList())
                .filteredOn(each -> each.id() == message.id())
                .singleElement()
                .satisfies(later -> assertThat(later.atNanos()).isEqualTo(message.atNanos() + 40_000_000));
        run.advanceByTime(100_000_000);
        assertThat(run.trace().lines())
                .filteredOn(line -> line.contains("\"message\":{\"id\":" + message.number() + ","))
                .singleElement()
                .asString()
                .contains("\"at\":" + (message.atNanos() + 40_000_000) + ",");
        assertReplaysIdentically(run);
    }

    /** A recorded run opens at its end; a branch from an earlier event can change it. */
    @Test
    void savedRunOpensAtItsEndAndCanBeChanged() throws IOException {
        InteractiveRun run = live();
        run.applyMove(Move.Action.CRASH, 1, 0);
        RunFile saved = RunFile.parse(run.finishAndRecord().toText());
        InteractiveRun opened = InteractiveRun.of(saved, false, 0);
        assertThat(opened.isOver()).isTrue();
        assertThat(opened.getOrComputeOutcome().fingerprint()).isEqualTo(saved.fingerprint());
        assertThat(opened.moves()).isEqualTo(run.moves());
        opened.rewindToEvent(run.simulation().events() - 2);
        assertThat(opened.getOrComputeOutcome()).isNull();
        opened.applyMove(Move.Action.CRASH, 2, 0);
        opened.advanceByTime(10_000_000_000L);
        assertThat(opened.getOrComputeOutcome().fingerprint()).isNotEqualTo(saved.fingerprint());
        assertReplaysIdentically(opened);
    }

    private static void assertReplaysIdentically(InteractiveRun run) {
        RunFile saved = RunFile.parse(run.finishAndRecord().toText());
        assertThat(Replay.replayAndCompare(saved, line -> {}).differences()).isEmpty();
    }

    @Test
    void movesAreWrittenAndReadAndOtherTextIsRejected() {
        Move move = new Move(12, Move.Action.PAUSE, 3, 1_000);
        assertThat(Move.parse(move.toString())).isEqualTo(move);
        assertThat(Move.parse("12 lose 345")).isEqualTo(new Move(12, Move.Action.LOSE, 345, 0));
        assertThat(Move.parse("12 happen -345").what()).as("an atomic request").isEqualTo(-345);
        assertThatThrownBy(() -> Move.parse("12 burn 3")).hasMessageContaining("is not a valid manual step");
        assertThatThrownBy(() -> Move.parse("-1 lose 3")).hasMessageContaining("is not a valid manual step");
    }
}

package dev.regente.sim.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice.ReplaceEnded;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Interceptor;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests rule R13 for the replacement of a lost disk. */
class ReplaceTest {
    private static final long MS = 1_000_000L;
    private static final long S = 1_000 * MS;
    private static final NodeId LOST = NodeId.of(2);

    private final List<ReplaceEnded> ended = new ArrayList<>();

    private Simulation cluster(String safety) {
        return cluster("bully", safety);
    }

    private Simulation cluster(String algorithm, String safety) {
        return cluster(3, algorithm, safety);
    }

    private Simulation cluster(int nodes, String algorithm, String safety) {
        Scenario scenario = Scenario.of("replace", "election")
                .with(Scenario.Cluster.DEFAULT.withNodes(nodes).with(algorithm, safety))
                .with(Conditions.Network.CALM, Conditions.Clocks.PERFECT, Conditions.Storage.NORMAL)
                .until(60 * S);
        SystemRun opened = new ElectionSystem().open(scenario);
        Simulation run = new Simulation(scenario.conditions(), opened.program(), Choices.seeded(1));
        opened.checkers().stream().forEach(run::watch);
        return run.watch((occurrence, world) -> {
            for (Notice notice : occurrence.notices()) {
                if (notice instanceof ReplaceEnded end) {
                    ended.add(end);
                }
            }
        });
    }

    private static ElectionKernel kernel(Simulation run) {
        return kernel(run, LOST);
    }

    private static ElectionKernel kernel(Simulation run, NodeId id) {
        return run.kernel(id, ElectionProgram.PART, ElectionKernel.class);
    }

    /** After one second the disk is lost; after two the node restarts with an empty one. */
    private static void loseDisk(Simulation run) {
        run.at(1 * S, s -> s.crash(LOST, true));
        run.at(1 * S + MS, s -> s.wipe(LOST));
        run.at(2 * S, s -> s.restart(LOST));
    }

    @Test
    void nodeWithAnEmptyDiskStaysIneligibleAndSaysWhy() {
        Simulation run = cluster("leased");
        loseDisk(run);
        run.run(10 * S);
        assertThat(run.violations()).isEmpty();
        assertThat(kernel(run).isAdmitted()).isFalse();
        assertThat(kernel(run).whyIneligible()).contains("another disk was node 2 before", "node replace");
        assertThat(kernel(run).leader()).as("it follows all the same").isEqualTo(NodeId.of(3));
        assertThat(kernel(run).termRecord().promisedTerm()).isZero();
    }

    @Test
    void nodeVotesAndLeadsAgainAfterReplace() {
        for (String safety : List.of("tokens", "leased")) {
            ended.clear();
            Simulation run = cluster(safety);
            loseDisk(run);
            run.at(3 * S, s -> s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Replace(false)));
            run.at(5 * S, s -> s.crash(NodeId.of(3), false));
            run.run(10 * S);
            assertThat(run.violations()).isEmpty();
            assertThat(ended).containsExactly(new ReplaceEnded(true, "takes the place of the lost disk"));
            assertThat(ElectionChecks.findAgreedLeader(run))
                    .as("its vote counts: without it there is no majority")
                    .isEqualTo(LOST);
        }
    }

    @Test
    void workingDiskIsNotReplaced() {
        Simulation run = cluster("leased");
        run.at(1 * S, s -> s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Replace(false)));
        run.run(2 * S);
        assertThat(ended).hasSize(1);
        assertThat(ended.get(0).done()).isFalse();
    }

    /**
     * The risk of {@code --force}: 2 and 3 know a term that 1 does not know; the disk of 2 is lost, and 3 cannot be reached. A new
     * disk that asks only 1 does not learn of the term, and 1 and 2 may grant it a second time.
     */
    private List<Violation> replaceWhileThreeIsUnreachable(boolean force) {
        Simulation run = cluster("tokens").violationLimit(1);
        NodeId one = NodeId.of(1);
        NodeId three = NodeId.of(3);
        run.at(1 * S, s -> {
            s.partition(List.of(List.of(one), List.of(LOST, three)));
            s.crash(three, false);
        });
        run.at(1_100 * MS, s -> s.restart(three));
        run.at(4 * S, s -> {
            s.crash(LOST, true);
            s.partition(List.of(List.of(three), List.of(one, LOST)));
            s.healPartition(List.of(List.of(one), List.of(LOST, three)));
        });
        run.at(4 * S + MS, s -> s.wipe(LOST));
        run.at(5 * S, s -> s.restart(LOST));
        run.at(6 * S, s -> s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Replace(force)));
        run.run(15 * S);
        return run.violations();
    }

    @Test
    void forcedReplaceMayGrantATermTwice() {
        assertThat(replaceWhileThreeIsUnreachable(true))
                .singleElement()
                .satisfies(each -> assertThat(each.property()).isIn("one-holder-per-term", "one-leader-per-term"));
    }

    @Test
    void replaceWithoutForceWaitsForTheUnreachableNode() {
        assertThat(replaceWhileThreeIsUnreachable(false)).isEmpty();
        assertThat(ended).isEmpty();
    }

    /**
     * Node 2 crashes in the middle of its replacement and restarts. By then 1 and 3 know its new disk. Only 3 knows the last
     * term, which it won with the lost disk.
     */
    private List<Violation> interruptReplacement(long afterNanos) {
        Simulation run = cluster("tokens").violationLimit(1);
        NodeId one = NodeId.of(1);
        NodeId three = NodeId.of(3);
        run.at(1 * S, s -> {
            s.partition(List.of(List.of(one), List.of(LOST, three)));
            s.crash(three, false);
        });
        run.at(1_100 * MS, s -> s.restart(three));
        run.at(4 * S, s -> {
            s.crash(LOST, true);
            s.healPartition(List.of(List.of(one), List.of(LOST, three)));
            s.partition(List.of(List.of(one), List.of(three)));
        });
        run.at(4 * S + MS, s -> s.wipe(LOST));
        run.at(5 * S, s -> s.restart(LOST));
        run.at(6 * S, s -> s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Replace(false)));
        run.at(6 * S + afterNanos, s -> s.crash(LOST, true));
        run.at(7 * S, s -> s.restart(LOST));
        run.at(7 * S + 1, s -> s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Eligible(false, "cold cache")));
        run.at(7 * S + 10 * MS, s -> s.crash(three, false));
        run.at(15 * S, s -> {
            s.restart(three);
            s.healPartition(List.of(List.of(one), List.of(three)));
        });
        run.run(20 * S);
        assertThat(kernel(run).isAdmitted()).as("it went on by itself").isTrue();
        return run.violations();
    }

    @Test
    void interruptedReplacementContinuesAndForgetsNoTerm() {
        for (long after = MS / 4; after < 6 * MS; after += MS / 4) {
            assertThat(interruptReplacement(after))
                    .as("ends %d us after it was asked", after / 1_000)
                    .isEmpty();
        }
    }

    /**
     * The disk of 2 is replaced twice, each time by a disk at its first start. An answer of 1 to the first replacement arrives
     * during the second; 1 itself, the only one that knows the last term, cannot be reached any more.
     */
    @Test
    void answerToAnEarlierReplacementIsIgnored() {
        Simulation run = cluster("tokens").violationLimit(1);
        NodeId one = NodeId.of(1);
        NodeId three = NodeId.of(3);
        AtomicBoolean held = new AtomicBoolean();
        run.intercept((from, to, type, message) -> type.equals("REPLACED") && from.equals(one) && !held.getAndSet(true)
                ? Interceptor.Verdict.hold(1)
                : Interceptor.Verdict.PASS);
        loseDisk(run);
        run.at(3 * S, s -> s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Replace(false)));
        run.at(5 * S, s -> s.crash(three, false));
        run.at(8 * S, s -> {
            assertThat(ended).as("it asked again").hasSize(1);
            assertThat(ElectionChecks.findAgreedLeader(s)).isEqualTo(LOST);
            s.crash(one, false);
            s.crash(LOST, true);
        });
        run.at(8 * S + MS, s -> s.wipe(LOST));
        run.at(9 * S, s -> {
            s.restart(three);
            s.restart(LOST);
        });
        run.at(10 * S, s -> {
            s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Eligible(false, "cold cache"));
            s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Replace(false));
        });
        run.at(10 * S + 100 * MS, s -> s.release(1));
        run.run(20 * S);
        assertThat(run.violations()).isEmpty();
        assertThat(kernel(run).isAdmitted()).as("it waits for 1").isFalse();
    }

    private static void loseAndReplace(Simulation run, NodeId lost, long at) {
        run.at(at, s -> s.crash(lost, true));
        run.at(at + MS, s -> s.wipe(lost));
        run.at(at + S, s -> s.restart(lost));
        run.at(at + 5 * S, s -> s.ask(lost, ElectionProgram.PART, new ElectionAsk.Replace(false)));
    }

    /** Neither has a record for the other, but every majority includes one of the other three nodes. */
    @Test
    void twoOfFiveDisksCanBeReplacedWithoutForce() {
        NodeId four = NodeId.of(4);
        for (long later : new long[] {0, 2 * S, 4 * S, 6 * S}) {
            ended.clear();
            Simulation run = cluster(5, "bully", "leased");
            loseAndReplace(run, LOST, S);
            loseAndReplace(run, four, S + later);
            run.run(20 * S);
            assertThat(kernel(run).whyIneligible()).isNull();
            assertThat(kernel(run, four).whyIneligible()).isNull();
            assertThat(ended).hasSize(2).allMatch(ReplaceEnded::done);
            // both votes are needed now
            run.ask(LOST, ElectionProgram.PART, new ElectionAsk.Eligible(true, ""));
            run.at(20 * S + 1, s -> s.crash(NodeId.of(5), false));
            run.at(20 * S + 2, s -> s.crash(NodeId.of(3), false));
            run.run(25 * S);
            assertThat(ElectionChecks.findAgreedLeader(run)).isEqualTo(four);
            assertThat(run.violations()).isEmpty();
        }
    }

    /** A term that only these two knew could be granted a second time. */
    @Test
    void replacingTwoOfThreeDisksRequiresForce() {
        Simulation run = cluster("tokens");
        NodeId three = NodeId.of(3);
        loseAndReplace(run, LOST, S);
        loseAndReplace(run, three, S);
        run.run(10 * S);
        assertThat(kernel(run).whyIneligible())
                .isEqualTo(
                        "replaces a lost disk: waits for the records of [n3], which are lost too, and the rest may not"
                                + " know every term: run node replace --force on one of them");
        assertThat(kernel(run, three).whyIneligible()).contains("[n2], which are lost too");

        run.ask(LOST, ElectionProgram.PART, new ElectionAsk.Replace(true));
        run.run(12 * S);
        assertThat(kernel(run).isAdmitted()).isTrue();
        assertThat(kernel(run, three).isAdmitted()).as("it went on by itself").isTrue();
        assertThat(run.violations()).isEmpty();
    }

    /** Two disks are lost and replaced during elections and link failures: no term gets a second holder. */
    @Test
    @Tag("slow")
    void replacementUnderRandomFaultsForgetsNoTerm() {
        for (int seed = 1; seed <= 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Simulation run = cluster(5, random.nextBoolean() ? "bully" : "ring", "tokens")
                    .violationLimit(1);
            List<NodeId> all = IntStream.rangeClosed(1, 5).mapToObj(NodeId::of).toList();
            NodeId other = all.get(random.nextInt(2, 5));
            for (int i = 0; i < 8; i++) {
                List<List<NodeId>> sides = List.of(new ArrayList<>(), new ArrayList<>());
                all.forEach(each -> sides.get(random.nextInt(2)).add(each));
                long from = random.nextLong(9 * S);
                run.at(from, s -> s.partition(sides));
                run.at(from + random.nextLong(2 * S), s -> s.healPartition(sides));
                NodeId ends = all.get(random.nextInt(5));
                if (!ends.equals(LOST) && !ends.equals(other)) {
                    long end = random.nextLong(9 * S);
                    run.at(end, s -> s.crash(ends, false));
                    run.at(end + random.nextLong(S), s -> s.restart(ends));
                }
            }
            loseAndReplace(run, LOST, S + random.nextLong(2 * S));
            loseAndReplace(run, other, S + random.nextLong(2 * S));
            run.run(25 * S);
            assertThat(run.violations()).as("seed %d", seed).isEmpty();
            assertThat(kernel(run).isAdmitted() && kernel(run, other).isAdmitted())
                    .as("seed %d: both vote again", seed)
                    .isTrue();
        }
    }

    /** Returns the time from the crash of the leader 3 until 2 leads; {@code lost} says whether the disk of 2 was lost before. */
    private long successionNanos(boolean lost) {
        Simulation run = cluster("ring", "tokens");
        NodeId three = NodeId.of(3);
        for (int life = 1; life <= 4; life++) {
            // the others see laps of its fifth boot
            run.at(life * S, s -> s.crash(LOST, true));
            run.at(life * S + 100 * MS, s -> s.restart(LOST));
        }
        run.at(6 * S, s -> s.crash(three, false));
        run.at(8 * S, s -> s.restart(three));
        run.at(9 * S, s -> s.ask(LOST, ElectionProgram.PART, new ElectionAsk.HandOff(three)));
        if (lost) {
            run.at(10 * S, s -> s.crash(LOST, true));
            run.at(10 * S + MS, s -> s.wipe(LOST));
            run.at(11 * S, s -> s.restart(LOST));
            run.at(12 * S, s -> s.ask(LOST, ElectionProgram.PART, new ElectionAsk.Replace(false)));
        }
        run.at(15 * S, s -> s.crash(three, false));
        run.run(15 * S - 1);
        assertThat(ElectionChecks.findAgreedLeader(run)).isEqualTo(three);
        long now = 15 * S;
        while (!LOST.equals(ElectionChecks.findAgreedLeader(run)) && now < 30 * S) {
            now += 10 * MS;
            run.run(now);
        }
        return now - 15 * S;
    }

    @Test
    void ringMessagesOfANewDiskAreNotIgnoredAsStale() {
        long usual = successionNanos(false);
        assertThat(successionNanos(true)).isLessThanOrEqualTo(usual + 100 * MS);
    }
}

package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.EditedCluster.MILLI;
import static dev.regente.election.confirmation.EditedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.EditedCluster.Kind;
import dev.regente.election.confirmation.FoundingInvariants.Exemption;
import dev.regente.election.confirmation.Plan.Hold;
import dev.regente.election.kernel.NodeId;
import dev.regente.support.Bounds;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the founding rules and the election together, and holds them to the {@link FoundingInvariants}.
 *
 * <p>It runs the founding kernel beside one election or two named ones, with the library's own checks of greetings,
 * under edits, rollbacks, partitions, pauses, slow writes, lost disks and a second cluster. Across all lineages it
 * demands one leader, growing tokens, every acknowledged entry, and that corrected settings heal, with the exceptions
 * in recovery.md, each of which may excuse only a small share of the runs. It also restores a cluster machine by
 * machine beside the old nodes, and demands a leader in the end.
 */
class FoundingSimulationTest {
    private static final boolean LONG = Boolean.getBoolean("regente.long");
    private static final List<Integer> ONE = List.of(1);
    private static final List<Integer> THREE = List.of(1, 2, 3);
    private static final List<Integer> FOUR = List.of(1, 2, 3, 4);
    private static final List<Integer> FIVE = List.of(1, 2, 3, 4, 5);
    private static final List<List<Integer>> STEPS = listSteps();

    /** The share of the random runs that each exemption may excuse. */
    private static final Map<Exemption, Integer> MOST_EXCUSED_PERCENT = Map.of(
            Exemption.FOUNDED_APART, 15,
            Exemption.DROPPED_VOTERS_LED, 5,
            Exemption.RESTORED_CLUSTER_UNNOTICED, 2,
            Exemption.RESTORED_NODE_NOT_DROPPED, 1);

    private static EditedCluster found(Kind kind, List<Integer> voters, long seed) {
        EditedCluster cluster = new EditedCluster(kind, seed % 2 == 1, seed);
        new RandomOperator(cluster, seed).restartAll(voters);
        return cluster;
    }

    /** Restarts these machines one by one. */
    private static void roll(EditedCluster cluster, List<Integer> machines, List<Integer> peers) {
        for (int machine : machines) {
            cluster.start(machine, peers, false);
            cluster.run(3 * SECOND);
        }
    }

    private static void assertReady(EditedCluster cluster, List<Integer> voters) {
        cluster.run(4 * SECOND);
        cluster.check(cluster.areReadyVoters(voters), "the voters are " + voters);
    }

    private static void assertHold(EditedCluster cluster, int machine, Hold hold) {
        cluster.run(6 * SECOND);
        cluster.check(cluster.running.get(machine).plan().hold() == hold, machine + " has the hold " + hold);
    }

    private static void command(EditedCluster cluster, int machine, boolean adds) {
        for (int step = 0; step < 10; step++) {
            cluster.advanceChange(1, cluster.running.get(1).plan().voters(), machine, adds);
            cluster.run(200 * MILLI);
        }
    }

    /** Node 1 runs once with an empty directory, and answers that it is new, but never connects. It stays stopped. */
    private static void foundApartFromNodeOne(EditedCluster cluster) {
        EditedCluster.Disk own = cluster.disks.get(1);
        cluster.wipe(1);
        THREE.forEach(machine -> cluster.start(machine, THREE, false));
        cluster.running.get(1).delayConnections(10 * SECOND);
        cluster.run(3 * SECOND);
        cluster.stop(1);
        cluster.disks.put(1, own);
    }

    // --- stories

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DISKLESS")
    void miseditedNodeNeverLeadsAlone(Kind kind) {
        EditedCluster cluster = found(kind, THREE, 0);
        cluster.partition(Set.of(1));
        roll(cluster, ONE, ONE);
        assertThat(cluster.running.get(1).decision.edit().silent()).containsExactly(NodeId.of(2), NodeId.of(3));
        cluster.partition(Set.of());
        roll(cluster, ONE, THREE);
        assertReady(cluster, THREE);
    }

    @ParameterizedTest
    @EnumSource(names = {"WITH_LOG", "RESTORED", "DISKLESS"})
    void rollingEditAddsVotersAndRemovesOnlyStoppedOnes(Kind kind) {
        EditedCluster cluster = found(kind, ONE, 0);
        roll(cluster, List.of(5, 4, 3, 2, 1), FIVE);
        assertReady(cluster, FIVE);
        roll(cluster, THREE, THREE);
        assertReady(cluster, FIVE);
        List.of(4, 5).forEach(cluster::stop);
        assertReady(cluster, THREE);
        cluster.run(6 * SECOND);
        long reports = cluster.reports;
        cluster.run(3 * SECOND);
        assertThat(cluster.reports).as("a settled cluster sends no reports").isEqualTo(reports);
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "WITH_LOG"})
    void replacementsJoinAMemberWithOtherVoters(Kind kind) {
        EditedCluster cluster = found(kind, ONE, 0);
        cluster.declaresReplacement = Set.of(2, 3);
        roll(cluster, THREE, THREE);
        assertReady(cluster, THREE);
        assertThat(cluster.invariants.exemptions).isEmpty();
    }

    @Test
    void replacementsRememberAMemberWithOtherVoters() {
        EditedCluster cluster = found(Kind.PLAIN, ONE, 0);
        cluster.declaresReplacement = Set.of(2, 3);
        roll(cluster, List.of(2, 3), THREE);
        cluster.partition(Set.of(1));
        roll(cluster, List.of(2, 3), THREE);
        cluster.run(6 * SECOND);
        assertThat(cluster.leaders()).containsExactly(cluster.running.get(1));
    }

    @Test
    void replacementsJoinAForcedNode() {
        EditedCluster cluster = found(Kind.PLAIN, THREE, 0);
        cluster.stopAll();
        cluster.forceAlone(1);
        List.of(2, 3).forEach(cluster::wipe);
        cluster.declaresReplacement = Set.of(2, 3);
        roll(cluster, ONE, THREE);
        List.of(2, 3).forEach(machine -> cluster.start(machine, THREE, true));
        cluster.run(3 * SECOND);
        assertReady(cluster, THREE);
        assertThat(cluster.invariants.exemptions).isEmpty();
    }

    @Test
    void nodeThatJoinsAheadOfAnEditBacksItsRemoval() {
        EditedCluster cluster = found(Kind.PLAIN, THREE, 0);
        List<Integer> next = List.of(2, 3, 4);
        cluster.start(4, next, true);
        assertReady(cluster, List.of(1, 2, 3, 4));
        roll(cluster, List.of(4, 2, 3), next);
        cluster.stop(1);
        assertReady(cluster, next);
    }

    /** No list of the nodes 1, 2 and 4 has ever had node 3, so none of them has dropped it. */
    @Test
    void outdatedListOfAJoiningNodeRemovesNobody() {
        EditedCluster cluster = found(Kind.PLAIN, List.of(1, 2), 0);
        cluster.start(3, THREE, true);
        assertReady(cluster, THREE);
        List<Integer> outdated = List.of(1, 2, 4);
        cluster.start(4, outdated, true);
        assertReady(cluster, List.of(1, 2, 3, 4));
        roll(cluster, List.of(4, 1, 2), outdated);
        cluster.stop(3);
        cluster.run(6 * SECOND);
        roll(cluster, List.of(3), THREE);
        assertReady(cluster, List.of(1, 2, 3, 4));
    }

    @Test
    void laggingListUndoesNoCommand() {
        EditedCluster cluster = found(Kind.PLAIN, THREE, 0);
        roll(cluster, List.of(4, 5), FIVE);
        command(cluster, 4, true);
        command(cluster, 5, true);
        roll(cluster, THREE, List.of(1, 2, 3, 4));
        cluster.stop(5);
        cluster.run(4 * SECOND);
        roll(cluster, List.of(5), FIVE);
        assertReady(cluster, FIVE);
        command(cluster, 4, false);
        assertReady(cluster, List.of(1, 2, 3, 5));
    }

    /** Whether the report of the woken leader overtakes the end of its lease depends on the moment of the pause. */
    @Test
    @Tag("slow")
    void leaderThatWakesAfterItsRemovalRaisesNoAlarm() {
        for (int moment = 0; moment < 50; moment++) {
            EditedCluster cluster = found(Kind.FIXED_ATTACHMENT, THREE, 2L * moment);
            List<Integer> next = List.of(1, 2, 4);
            cluster.start(1, next, false);
            cluster.run((1000 + 20L * moment) * MILLI);
            cluster.running.get(3).pause(8 * SECOND);
            List.of(2, 4).forEach(machine -> cluster.start(machine, next, false));
            cluster.run(8 * SECOND);
            assertReady(cluster, next);
            assertThat(cluster.reached).doesNotContain("alarm");
        }
    }

    @Test
    void nodeWhoseKnownVotersHaveAllLeftFindsTheCluster() {
        EditedCluster cluster = found(Kind.PLAIN, THREE, 0);
        cluster.stop(3);
        command(cluster, 3, false);
        roll(cluster, List.of(4, 5), List.of(1, 2, 4, 5));
        List.of(4, 5).forEach(machine -> command(cluster, machine, true));
        List.of(2, 1).forEach(machine -> command(cluster, machine, false));
        List.of(1, 2).forEach(cluster::stop);
        roll(cluster, List.of(3), List.of(3, 4, 5));
        assertThat(cluster.running.get(3).decision.edit().voters().ids()).containsExactly(NodeId.of(4), NodeId.of(5));
        roll(cluster, List.of(4, 5), List.of(3, 4, 5));
        assertReady(cluster, List.of(3, 4, 5));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DISKLESS")
    void droppedVotersStopOnceTheyReachTheForcedNode(Kind kind) {
        EditedCluster cluster = found(kind, THREE, 0);
        cluster.stopAll();
        cluster.forceAlone(1);
        roll(cluster, List.of(2, 3), THREE);
        assertThat(cluster.invariants.exemptions).containsExactly(Exemption.DROPPED_VOTERS_LED);
        roll(cluster, ONE, ONE);
        assertReady(cluster, ONE);
        assertThat(cluster.alarmed).contains(1);
        cluster.stop(1);
        roll(cluster, List.of(2, 3), THREE);
        assertHold(cluster, 2, Hold.DROPPED);
        assertHold(cluster, 3, Hold.DROPPED);
    }

    @Test
    void newNodesFoundNothingBesideADroppedVoter() {
        EditedCluster cluster = found(Kind.PLAIN, THREE, 0);
        cluster.stopAll();
        cluster.forceAlone(1);
        roll(cluster, List.of(1, 2), THREE);
        cluster.stop(1);
        roll(cluster, List.of(4, 5), List.of(2, 4, 5));
        assertHold(cluster, 4, Hold.REFUSED);
        assertThat(cluster.leaders()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void holdOutlastsAPartitionButNotSilenceAtTheNextStart(int listed) {
        EditedCluster cluster = found(Kind.WITH_LOG, ONE, 0);
        foundApartFromNodeOne(cluster);
        assertThat(cluster.invariants.exemptions).containsExactly(Exemption.FOUNDED_APART);
        roll(cluster, ONE, THREE.subList(0, listed));
        cluster.stop(3);
        roll(cluster, ONE, THREE.subList(0, listed));
        cluster.partition(Set.of(1));
        assertHold(cluster, 1, Hold.OTHER_CLUSTER);
        roll(cluster, ONE, ONE);
        assertReady(cluster, ONE);
    }

    /** A sole voter greets without a lineage, so the other cluster has accepted its connections before it grows. */
    @ParameterizedTest
    @ValueSource(longs = {2, 3, 9, 10})
    void soleVoterThatGrowsBesideAnotherClusterRaisesTheAlarmToo(long seed) {
        EditedCluster cluster = found(Kind.PLAIN, ONE, seed);
        foundApartFromNodeOne(cluster);
        roll(cluster, List.of(4, 2, 3), FOUR);
        cluster.stopAll();
        FIVE.forEach(machine -> cluster.start(machine, FIVE, false));
        cluster.run(10 * SECOND);

        cluster.check(
                cluster.leaders().size() < 2
                        || cluster.leaders().stream()
                                .noneMatch(each -> each.decision.foreign().isEmpty()),
                "both of two leaders raise the alarm");
    }

    @Test
    void disklessNodesFoundApartOnlyBesideARunningNode() {
        EditedCluster cluster = found(Kind.DISKLESS, THREE, 0);
        new RandomOperator(cluster, 0).restartAll(THREE);
        assertReady(cluster, THREE);
        assertThat(cluster.invariants.exemptions).isEmpty();
        cluster.partition(Set.of(1));
        roll(cluster, ONE, ONE);
        assertThat(cluster.invariants.exemptions).containsExactly(Exemption.FOUNDED_APART);
    }

    @Test
    void newNodesWaitForTheOldOne() {
        EditedCluster cluster = found(Kind.WITH_LOG, ONE, 0);
        cluster.stop(1);
        roll(cluster, List.of(2, 3), THREE);
        assertHold(cluster, 2, Hold.AWAITS_FOUNDERS);
        roll(cluster, ONE, THREE);
        assertReady(cluster, THREE);
        assertThat(cluster.invariants.exemptions).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false", "3, true"})
    void wipedVoterCannotBeForced(int founders, boolean meetsLeader) {
        EditedCluster cluster = found(Kind.WITH_LOG, THREE.subList(0, founders), 0);
        roll(cluster, List.of(3, 2, 1), THREE);
        assertReady(cluster, THREE);
        cluster.wipe(3);
        if (!meetsLeader) {
            cluster.stop(2);
            cluster.run(2 * SECOND);
        }
        roll(cluster, List.of(3), THREE);

        assertThat(THREE)
                .filteredOn(each ->
                        cluster.disks.get(each).readVotes(NodeId.of(each)).hasTakenPart())
                .containsExactly(1, 2);
    }

    /** A lineage that follows from the voters would be that of the first restore, which the forced node has dropped. */
    @Test
    void secondRestoreIsNotDroppedByAForcedNodeOfTheFirst() {
        EditedCluster cluster = found(Kind.RESTORED, THREE, 0);
        cluster.stopAll();
        cluster.forceAlone(3);
        roll(cluster, List.of(3), THREE);
        cluster.partition(Set.of(3));
        cluster.beginRestore();
        cluster.invariants.exempt(Exemption.FOUNDED_APART);
        List.of(1, 2).forEach(cluster::restore);
        roll(cluster, List.of(1, 2), THREE);
        cluster.run(4 * SECOND);
        cluster.partition(Set.of());
        assertHold(cluster, 1, Hold.NONE);
        assertHold(cluster, 2, Hold.NONE);
        assertThat(cluster.leaders()).hasSize(1);
    }

    @Test
    void observerThatStartsBeforeTheFirstElectionFollowsAnEdit() {
        EditedCluster cluster = new EditedCluster(Kind.FIXED_ATTACHMENT, false, 11);
        cluster.observers = Set.of(4);
        List.of(4, 1).forEach(machine -> cluster.start(machine, FOUR, false));
        cluster.run(3 * SECOND);
        List.of(2, 3).forEach(machine -> cluster.start(machine, FOUR, false));
        assertReady(cluster, THREE);
        assertThat(cluster.running.get(4).plan().lineage()).isNotEqualTo(Lineage.UNKNOWN);

        cluster.stopAll();
        FIVE.forEach(machine -> cluster.start(machine, FIVE, false));
        assertHold(cluster, 4, Hold.NONE);
        assertReady(cluster, List.of(1, 2, 3, 5));
        assertThat(cluster.running.get(4).election.leader()).isNotNull();
        assertThat(cluster.invariants.exemptions).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {143, 568})
    void replacementThatRestartsDuringTheFirstElectionFollowsAnEdit(long seed) {
        EditedCluster cluster = electReplacementWithoutLineage(seed);

        new RandomOperator(cluster, 0).restartAll(FOUR);

        assertReady(cluster, FOUR);
        assertThat(cluster.wiped).isEmpty();
    }

    /** Node 3 restarts just before the first election, and wins it while it still looks for node 2. Few seeds do that. */
    private static EditedCluster electReplacementWithoutLineage(long seed) {
        EditedCluster cluster = new EditedCluster(Kind.FIXED_ATTACHMENT, false, seed);
        cluster.declaresReplacement = Set.of(3);
        THREE.forEach(machine -> cluster.start(machine, THREE, false));
        cluster.run(50 * MILLI);
        cluster.stop(2);
        cluster.start(3, THREE, false);
        cluster.run(4 * SECOND);
        return cluster;
    }

    // --- sweeps

    @Test
    @Tag("slow")
    @Sweep
    void restoreMachineByMachineEndsWithALeader() {
        long firstSeed = Seeds.areNew() ? Seeds.first() : 0;
        int runs = LONG ? 600 : 40;
        Map<String, Integer> reached = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + runs; seed++) {
            restore(seed).forEach(each -> reached.merge(each, 1, Integer::sum));
        }
        System.out.println("restores that reached each state, of " + runs + ": " + reached);
        Bounds.limitShare("all must be restored again", 14, reached.getOrDefault("advice: restore all again", 0), runs);
        if (Seeds.areNew()) {
            return;
        }
        assertThat(reached.get("waits for an old node")).isGreaterThan(runs / 3);
        assertThat(reached)
                .containsKeys("grown before", "forced before", "old node is only stopped")
                .containsKeys("restart", "partition", "pause", "slow writes");
    }

    private static Set<String> restore(long seed) {
        // In the second kind, the old nodes are those of an earlier restore.
        EditedCluster cluster =
                new EditedCluster(seed / 2 % 2 == 0 ? Kind.WITH_LOG : Kind.RESTORED, seed % 2 == 1, seed);
        new RandomOperator(cluster, seed).restoreOneByOne();
        return cluster.reached;
    }

    /** The old cluster has grown in the order 1, 3, 2. */
    @ParameterizedTest
    @ValueSource(longs = {871050599, 871053779})
    void secondRestoreBesideOldNodesKeepsItsOwnRing(long seed) {
        assertThat(restore(seed)).doesNotContain("advice: restore all again");
    }

    /** Node 3 backs an edit, crashes at each moment in turn, and returns where it reaches only the old voters. */
    @ParameterizedTest
    @EnumSource(names = {"WITH_LOG", "NAMED_ELECTIONS"})
    @Tag("slow")
    void backerThatCrashesNeverVotesOnBothSides(Kind kind) {
        for (int moment = 0; moment < 60; moment++) {
            EditedCluster cluster = found(kind, FIVE, moment);
            cluster.stopAll();
            roll(cluster, List.of(1, 2), THREE);
            cluster.disks.get(3).writeNanos = (moment % 3 == 0 ? 700 : 3) * MILLI;
            cluster.start(3, THREE, false);
            cluster.run(50 * MILLI * moment);
            cluster.partition(Set.of(1, 2));
            cluster.disks.get(3).writeNanos = 3 * MILLI;
            roll(cluster, List.of(3, 4, 5), FIVE);
            new RandomOperator(cluster, moment).correctSettings(FIVE, FIVE);
            assertThat(cluster.invariants.exemptions).isEmpty();
        }
    }

    /** The outside node reports once a second, and the new node starts at each moment around such a report. */
    @Test
    @Tag("slow")
    void oneOutsideNodeHoldsNoJoiningNode() {
        List<Integer> two = List.of(1, 2);
        for (int moment = 0; moment < 30; moment++) {
            EditedCluster cluster = found(Kind.WITH_LOG, ONE, moment);
            new RandomOperator(cluster, moment).startSecondCluster();
            cluster.run((940 + 4L * moment) * MILLI);
            two.forEach(machine -> cluster.start(machine, two, false));
            assertReady(cluster, two);
        }
    }

    @Test
    @Tag("slow")
    @Sweep(weight = 4)
    void promisesHoldUnderRandomEditsAndFaults() {
        long firstSeed = Seeds.areNew() ? Seeds.first() : 0;
        int runs = LONG ? 3000 : 360;
        Map<String, Integer> reached = new TreeMap<>();
        for (Kind kind : Kind.values()) {
            for (int run = 0; run < runs / Kind.values().length; run++) {
                sweep(kind, firstSeed + run, Set.of()).forEach(each -> reached.merge(each, 1, Integer::sum));
            }
        }
        System.out.println("runs that reached each state, of " + runs + ": " + reached);
        assertFewAreExcused(reached, runs);
        if (Seeds.areNew()) {
            return;
        }
        assertThat(reached.get("leader of election 1")).isGreaterThan(runs / Kind.values().length * 9 / 10);
        assertThat(reached)
                .containsKeys("partition", "pause", "slow writes", "lost disk", "rollback", "second cluster", "force")
                .containsKeys("split", "entry", "join INVITED", "join UNLESS_REMOVED", "removal", "alarm")
                .containsKeys("AWAITS_FOUNDERS", "AWAITS_VOTERS", "WITHDRAWS_EDIT", "OTHER_CLUSTER", "DROPPED");
    }

    /** Most machines have {@code replacesLostDisk()} in their settings, at the first start and when they are added. */
    @Test
    @Tag("slow")
    @Sweep(weight = 2)
    void promisesHoldIfNodesThatHaveLostNothingDeclareAReplacement() {
        long firstSeed = Seeds.areNew() ? Seeds.first() : 0;
        int runs = LONG ? 1500 : 150;
        List<Kind> kinds =
                List.of(Kind.PLAIN, Kind.WITH_LOG, Kind.NAMED_ELECTIONS, Kind.FIXED_ATTACHMENT, Kind.RESTORED);
        Map<String, Integer> reached = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + runs / kinds.size(); seed++) {
            for (Kind kind : kinds) {
                sweep(kind, seed, drawDeclaring(seed)).forEach(each -> reached.merge(each, 1, Integer::sum));
            }
        }
        System.out.println("runs with replacements that reached each state, of " + runs + ": " + reached);
        assertFewAreExcused(reached, runs);
        if (!Seeds.areNew()) {
            assertThat(reached.get("added as a replacement")).isGreaterThan(runs / 2);
        }
    }

    private static Set<Integer> drawDeclaring(long seed) {
        SplittableRandom draw = new SplittableRandom(~seed);
        return Set.copyOf(FIVE.stream().filter(any -> draw.nextInt(4) > 0).toList());
    }

    private static void assertFewAreExcused(Map<String, Integer> reached, int runs) {
        MOST_EXCUSED_PERCENT.forEach((exemption, percent) -> Bounds.limitShare(
                "excused by " + exemption, percent, reached.getOrDefault("exempt " + exemption, 0), runs));
        Bounds.limitShare("not all are ready", 15, runs - reached.getOrDefault("all ready", 0), runs);
        if (!Seeds.areNew()) {
            assertThat(reached.get("careful")).isGreaterThan(runs / 4);
            assertThat(reached.get("all ready")).isGreaterThan(runs * 90 / 100);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "new nodes must not adopt the members of a dropped voter, RESTORED, 347",
        "a node that has joined the dropped voters is dropped too, RESTORED, 371",
        "a replacement before any vote raises no alarm, DISKLESS, 430",
        "answers to an abandoned plan hold no node, PLAIN, 66384113",
        "a node of a restored cluster takes no outside node's lineage, RESTORED, 66383986",
        "a new node prefers a listed member to an outside node, NAMED_ELECTIONS, 66384466",
        "a new node prefers a listed member to an outside leader, NAMED_ELECTIONS, 66385658",
        "nodes that join a restored cluster invent no lineages, RESTORED, 66384044",
        "new nodes that hear a leader before its report invent no lineage, PLAIN, 1006982413",
        "a new disk of a restored cluster is dropped like the others, RESTORED, 66384128",
        "dropped voters that have replaced their list must rejoin empty, NAMED_ELECTIONS, 66383908",
        "a majority that was left behind needs a forced replacement, FIXED_ATTACHMENT, 66383948",
        "voters that never joined first need the previous peers, FIXED_ATTACHMENT, 72",
        "an old report of a replaced leader raises no alarm, FIXED_ATTACHMENT, 342779427",
        "the first report of a replaced leader that wakes up raises no alarm, FIXED_ATTACHMENT, 77796793",
        "a new node that knows only a voter's lost disk must rejoin empty, NAMED_ELECTIONS, 342780986",
        "a voter that the forced node has never met raises the alarm, PLAIN, 624501220",
        "nodes that a forced observer holds must rejoin empty, PLAIN, 764188924"
    })
    void runThatHasFoundADefect(String story, Kind kind, long seed) {
        assertThat(operate(kind, seed)).contains("all ready");
    }

    @Test
    void founderThatStopsRightAfterItsFirstVoteIsJudgedByItsPeersOfThatTime() {
        assertThat(operate(Kind.NAMED_ELECTIONS, 651559268)).contains("exempt " + Exemption.FOUNDED_APART);
    }

    @Test
    void replacementsThatListOnlyEachOtherFoundASecondCluster() {
        assertThat(operate(Kind.RESTORED, 187659933, drawDeclaring(187659933)))
                .contains("exempt " + Exemption.FOUNDED_APART);
    }

    @Test
    void secondClusterIsRecognisedWhicheverOfItsNodesVotesFirst() {
        String apart = "exempt " + Exemption.FOUNDED_APART;
        assertThat(operate(Kind.RESTORED, 331266761)).contains(apart);
        assertThat(operate(Kind.NAMED_ELECTIONS, 331266931, drawDeclaring(331266931)))
                .contains(apart);
    }

    /** A new node starts while the only member is out of reach, and then hears that member's heartbeat before its report. */
    @ParameterizedTest
    @ValueSource(longs = {615204205, 615204460, 72737533})
    void addedNodeThatDeclaresAReplacementIsNoSecondCluster(long seed) {
        assertThat(operate(Kind.PLAIN, seed, drawDeclaring(seed)))
                .contains("all ready")
                .doesNotContain("OTHER_CLUSTER", "advice: keep one cluster")
                .noneMatch(each -> each.startsWith("exempt"));
    }

    @ParameterizedTest
    @CsvSource({"66384594, RESTORED_CLUSTER_UNNOTICED", "66384596, RESTORED_NODE_NOT_DROPPED"})
    void restoredClusterMeetsAStatedException(long seed, Exemption exemption) {
        assertThat(operate(Kind.RESTORED, seed)).contains("exempt " + exemption);
    }

    @Test
    void clustersThatWereFoundedApartMayNeverLeadInTheSecondElection() {
        assertThat(operate(Kind.NAMED_ELECTIONS, 110046026)).contains("alarm").doesNotContain("leader of election 1");
    }

    private static Set<String> operate(Kind kind, long seed) {
        return operate(kind, seed, Set.of());
    }

    private static Set<String> operate(Kind kind, long seed, Set<Integer> declaresReplacement) {
        return operate(kind, seed, declaresReplacement, RandomOperator::operate);
    }

    /** Makes a run that may contain a stated exception, and for every third seed one that must not, unless it lacks disks. */
    private static Set<String> sweep(Kind kind, long seed, Set<Integer> declaresReplacement) {
        Set<String> reached = operate(kind, seed, declaresReplacement);
        if (seed % 3 == 0 && kind != Kind.DISKLESS) {
            operate(kind, seed, declaresReplacement, RandomOperator::operateCarefully);
            reached.add("careful");
        }
        return reached;
    }

    private static Set<String> operate(
            Kind kind, long seed, Set<Integer> declaresReplacement, Consumer<RandomOperator> work) {
        EditedCluster cluster = new EditedCluster(kind, seed % 2 == 1, seed);
        cluster.declaresReplacement = declaresReplacement;
        work.accept(new RandomOperator(cluster, seed));
        // Two clusters that were founded apart may stop each other before any node has opened its second election.
        cluster.check(
                kind != Kind.NAMED_ELECTIONS
                        || cluster.reached.contains("leader of election 1")
                        || cluster.invariants.exemptions.contains(Exemption.FOUNDED_APART),
                "the second election gets a leader too");
        return cluster.reached;
    }

    /** Every short sequence of steps on three nodes: a node stops, is cut off, or starts with any list that has it. */
    @ParameterizedTest
    @EnumSource(names = {"WITH_LOG", "NAMED_ELECTIONS"})
    @Tag("slow")
    void promisesHoldInEveryShortSequence(Kind kind) {
        for (List<Integer> first : LONG ? List.of(ONE, List.of(1, 2), THREE) : List.of(ONE, THREE)) {
            IntStream.range(0, countSequences(2)).forEach(number -> checkSequence(kind, first, 2, number));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"WITH_LOG", "NAMED_ELECTIONS"})
    @Tag("slow")
    @Sweep
    void promisesHoldInLongerSequences(Kind kind) {
        for (List<Integer> first : List.of(ONE, List.of(1, 2), THREE)) {
            for (int seed : Seeds.of(2, 1_000)) {
                checkSequence(kind, first, 4, new SplittableRandom(seed).nextInt(countSequences(4)));
            }
        }
    }

    private static int countSequences(int depth) {
        return 2 * (int) Math.pow(STEPS.size(), depth);
    }

    /** A step is a node that stops, followed by the peers with which it starts again, if it does. Negative means a cut. */
    private static List<List<Integer>> listSteps() {
        List<List<Integer>> steps = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            steps.add(List.of(id));
            for (int set = 1; set < 8; set++) {
                int bits = set;
                List<Integer> step = new ArrayList<>(List.of(id));
                THREE.stream().filter(n -> (bits >> (n - 1)) % 2 == 1).forEach(step::add);
                if (step.lastIndexOf(id) > 0) {
                    steps.add(step);
                }
            }
        }
        THREE.forEach(id -> steps.add(List.of(-id)));
        return steps;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a node opens its second election just before each check, NAMED_ELECTIONS, 3, 148869",
        "a late report changes the plan of a node that is about to vote, NAMED_ELECTIONS, 1, 154358",
        "a second cluster holds a node before it has a leader, WITH_LOG, 2, 111858",
        "a sole voter meets changed members that do not list it, WITH_LOG, 3, 83327",
        "two sole voters grow apart although their settings are equal, WITH_LOG, 1, 39951"
    })
    void sequenceThatHasFoundADefect(String story, Kind kind, int firstVoters, int number) {
        checkSequence(kind, THREE.subList(0, firstVoters), 4, number);
    }

    /** The lowest bit of the number says whether all first voters stop; the rest chooses the steps. */
    private static void checkSequence(Kind kind, List<Integer> first, int depth, int number) {
        EditedCluster cluster = found(kind, first, 2L * number);
        if (number % 2 == 1) {
            cluster.stopAll();
        }
        for (int rest = number / 2, left = depth; left > 0; rest /= STEPS.size(), left--) {
            List<Integer> step = STEPS.get(rest % STEPS.size());
            if (step.get(0) < 0) {
                cluster.partition(Set.of(-step.get(0)));
            } else if (step.size() == 1) {
                cluster.stop(step.get(0));
            } else {
                cluster.start(step.get(0), step.subList(1, step.size()), false);
            }
            cluster.run(4 * SECOND);
        }
        new RandomOperator(cluster, number).correctSettings(THREE, THREE);
    }
}

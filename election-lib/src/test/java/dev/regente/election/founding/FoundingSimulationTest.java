package dev.regente.election.founding;

import static dev.regente.election.founding.EditedCluster.MILLI;
import static dev.regente.election.founding.EditedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.founding.EditedCluster.Node;
import dev.regente.election.founding.FoundingSettings.Changes;
import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the founding rules and the election together, under random and under all short sequences of edits. */
class FoundingSimulationTest {
    private static final boolean LONG = Boolean.getBoolean("regente.long");
    private static final List<List<Integer>> STEPS = listSteps();

    @Test
    void randomEditsNeverGiveASecondGroup() {
        Map<String, Integer> reached = runRandomEdits(0, 60);
        assertThat(reached.keySet())
                .contains("LOOKING", "SEEN", "FULL_STOP", "AWAITS_VOTERS", "NEEDS_OWN_VOTERS", "FOUNDED_APART")
                .contains("join INVITED", "join UNLESS_REMOVED", "removal", "all ready");
    }

    @Test
    @Tag("slow")
    void manyRandomEditsNeverGiveASecondGroup() {
        int runs = LONG ? 30_000 : 700;
        Map<String, Integer> reached = runRandomEdits(60, runs);
        System.out.println("runs that reached each state, of " + runs + ": " + reached);
        assertThat(reached.get("all ready")).isGreaterThan(runs / 2);
        assertThat(reached).containsKey("LEFT_BEHIND");
    }

    private static Map<String, Integer> runRandomEdits(int firstSeed, int runs) {
        Map<String, Integer> reached = new TreeMap<>();
        for (int seed = firstSeed; seed < firstSeed + runs; seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            Changes changes = List.of(Changes.values()).get(Math.max(0, random.nextInt(4) - 1));
            boolean hasLog = changes == Changes.SETTINGS_ONLY || (changes == Changes.BY_LEADER && random.nextBoolean());
            EditedCluster cluster = new EditedCluster(random.nextBoolean(), changes, hasLog, seed);
            List<Integer> voters = drawVoters(random);
            for (int id : voters) {
                cluster.start(id, voters, false);
            }
            cluster.run(4 * SECOND);
            for (int step = random.nextInt(12); step >= 0; step--) {
                voters = step == 0 || random.nextInt(3) == 0 ? drawVoters(random) : voters;
                int kind = random.nextInt(8);
                if (kind == 0) {
                    IntStream.rangeClosed(1, 5).forEach(cluster::stop);
                } else if (kind < 3) {
                    cluster.stop(1 + random.nextInt(5));
                } else {
                    boolean joins = changes == Changes.BY_LEADER && random.nextInt(3) == 0;
                    cluster.start(voters.get(random.nextInt(voters.size())), voters, joins);
                }
                cluster.run(random.nextInt(random.nextBoolean() ? 300 : 5000) * MILLI);
            }
            checkGroupsThatHaveMet(cluster);
            checkFullStop(cluster, voters, changes);
            cluster.reached.forEach(each -> reached.merge(each, 1, Integer::sum));
        }
        return reached;
    }

    private static List<Integer> drawVoters(Random random) {
        List<Integer> ids = new ArrayList<>(List.of(1, 2, 3, 4, 5));
        if (random.nextInt(4) == 0) {
            Collections.shuffle(ids, random);
        }
        return List.copyOf(ids.subList(0, 1 + random.nextInt(5)));
    }

    /** Every sequence of starts and stops of three nodes, each start with any list of voters that has the node. */
    @ParameterizedTest
    @EnumSource(Changes.class)
    @Tag("slow")
    void noShortSequenceOfEditsGivesASecondGroup(Changes changes) {
        int depth = LONG ? 4 : 2;
        for (List<Integer> first : List.of(List.of(1), List.of(1, 2), List.of(1, 2, 3))) {
            IntStream.range(0, 2 * (int) Math.pow(STEPS.size(), depth))
                    .parallel()
                    .forEach(number -> checkSequence(changes, first, depth, number));
        }
    }

    /** Sequences of the long form, each of which has found a defect. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a late report changes the plan of a node that is about to vote, AT_FULL_STOP, 1, 89666",
        "a sole voter meets changed members that do not list it, BY_LEADER, 3, 48473",
        "two sole voters grow apart although their settings are equal, BY_LEADER, 1, 23757"
    })
    void rareSequence(String story, Changes changes, int firstVoters, int number) {
        checkSequence(changes, List.of(1, 2, 3).subList(0, firstVoters), 4, number);
    }

    @ParameterizedTest
    @CsvSource({"1729, second full stop", "2471, voter left out"})
    void adviceHelpsAfterAVoterHasMissedAnEdit(int seed, String advice) {
        assertThat(runRandomEdits(seed, 1)).containsKeys(advice, "all ready");
    }

    /** A step is a node that stops, followed by the voters with which it starts again, if it does. */
    private static List<List<Integer>> listSteps() {
        List<List<Integer>> steps = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            steps.add(List.of(id));
            for (int set = 1; set < 8; set++) {
                int bits = set;
                List<Integer> step = new ArrayList<>(List.of(id));
                IntStream.rangeClosed(1, 3)
                        .filter(n -> (bits >> (n - 1)) % 2 == 1)
                        .forEach(step::add);
                if (step.lastIndexOf(id) > 0) {
                    steps.add(step);
                }
            }
        }
        return steps;
    }

    /** The lowest bit of the number says whether all first voters stop; the rest chooses the steps. */
    private static void checkSequence(Changes changes, List<Integer> first, int depth, int number) {
        EditedCluster cluster = new EditedCluster(false, changes, changes != Changes.AT_FULL_STOP, number);
        first.forEach(id -> cluster.start(id, first, false));
        cluster.run(2 * SECOND);
        if (number % 2 == 1) {
            first.forEach(cluster::stop);
        }
        for (int rest = number / 2, left = depth; left > 0; rest /= STEPS.size(), left--) {
            List<Integer> step = STEPS.get(rest % STEPS.size());
            cluster.stop(step.get(0));
            if (step.size() > 1) {
                cluster.start(step.get(0), step.subList(1, step.size()), false);
            }
            cluster.run(4 * SECOND);
        }
        checkGroupsThatHaveMet(cluster);
        checkFullStop(cluster, List.of(1, 2, 3), changes);
    }

    /** Two leaders remain only if neither group's voters are a part of the other's, and then both know of it. */
    private static void checkGroupsThatHaveMet(EditedCluster cluster) {
        cluster.run(6 * SECOND);
        for (Node one : cluster.leaders()) {
            for (Node other : cluster.leaders()) {
                if (one != other && one.plan().voters().contains(other.id)) {
                    assertThat(other.plan().voters().isPartOf(one.plan().voters()))
                            .as("the smaller group stops\n%s", cluster)
                            .isFalse();
                    assertThat(List.of(one.decision.foreign(), other.decision.foreign()))
                            .as("both groups raise the alarm\n%s", cluster)
                            .noneMatch(Map::isEmpty);
                }
            }
        }
    }

    /** After a full stop, equal settings and the commands that the nodes ask for make all nodes ready voters. */
    private static void checkFullStop(EditedCluster cluster, List<Integer> voters, Changes changes) {
        // Changed members override the settings, and data that has diverged needs an operator's decision.
        boolean needsOperator = cluster.clusters() > 1
                || voters.stream()
                        .map(NodeId::of)
                        .map(cluster.disks::get)
                        .allMatch(disk -> disk == null || disk.data == 0);
        restartAll(cluster, voters);
        for (int round = 0; round < 2 && needsAnotherFullStop(cluster); round++) {
            followAdvice(cluster, voters);
        }
        if (cluster.leaders().size() > 1) {
            assertThat(cluster.leaders())
                    .as("two leaders with equal settings raise the alarm\n%s", cluster)
                    .noneMatch(each -> each.decision.foreign().isEmpty());
        }
        if (!cluster.hasDiverged()) {
            assertThat(cluster.running.values())
                    .as("a cluster that has never split raises no alarm\n%s", cluster)
                    .allMatch(each -> each.decision.foreign().isEmpty());
        }
        Set<NodeId> wanted = cluster.running.keySet();
        boolean hasChanged = cluster.running.values().stream().anyMatch(each -> each.decision.hasChangedMembers());
        if (needsOperator
                || (cluster.hasDiverged() && cluster.reached.contains("alarm"))
                || cluster.reached.contains("LEFT_BEHIND")
                || (hasChanged && cluster.leaders().isEmpty())) {
            return;
        }
        for (int step = 0; step < 40 && hasChanged && changes == Changes.BY_LEADER; step++) {
            for (Node leader : cluster.leaders()) {
                wanted.forEach(id -> cluster.advanceChange(leader, id, true));
                leader.plan().voters().without(leader.settings.voters()).stream()
                        .findFirst()
                        .ifPresent(id -> cluster.advanceChange(leader, id, false));
            }
            cluster.run(200 * MILLI);
        }
        assertThat(areReadyVoters(cluster))
                .as("all are ready voters\n%s", cluster)
                .isTrue();
        assertThat(cluster.leaders()).as("one leads\n%s", cluster).hasSize(1);
        cluster.reached.add("all ready");
    }

    /** A node that has missed an earlier edit may first have to catch up with it, or be left out. */
    private static boolean needsAnotherFullStop(EditedCluster cluster) {
        return !areReadyVoters(cluster) && cluster.running.values().stream().anyMatch(each -> each.hasMissedAnEdit);
    }

    /** Leaves out the voters for which the nodes wait in vain, and then repeats the full stop, as their logs say. */
    private static void followAdvice(EditedCluster cluster, List<Integer> voters) {
        List<Integer> without = new ArrayList<>(voters);
        cluster.running.values().stream()
                .filter(each -> each.plan().hold() == Plan.Hold.AWAITS_VOTERS)
                .flatMap(each -> each.plan().concerned().stream())
                .forEach(id -> without.remove(Integer.valueOf(id.number())));
        if (!without.equals(voters)) {
            cluster.reached.add("voter left out");
            restartAll(cluster, without);
        }
        cluster.reached.add("second full stop");
        restartAll(cluster, voters);
    }

    private static void restartAll(EditedCluster cluster, List<Integer> voters) {
        IntStream.rangeClosed(1, 5).forEach(cluster::stop);
        voters.forEach(id -> cluster.start(id, voters, false));
        cluster.run(10 * SECOND);
    }

    private static boolean areReadyVoters(EditedCluster cluster) {
        return cluster.running.values().stream()
                .allMatch(each -> each.isReady() && each.plan().voters().ids().equals(cluster.running.keySet()));
    }
}

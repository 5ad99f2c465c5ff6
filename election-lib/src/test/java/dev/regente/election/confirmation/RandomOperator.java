package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.EditedCluster.MILLI;
import static dev.regente.election.confirmation.EditedCluster.SECOND;

import dev.regente.election.confirmation.EditedCluster.Disk;
import dev.regente.election.confirmation.EditedCluster.Kind;
import dev.regente.election.confirmation.FoundingInvariants.Exemption;
import dev.regente.election.confirmation.FoundingSettings.Changes;
import dev.regente.election.confirmation.Plan.Hold;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Edits the settings of an {@link EditedCluster} amid faults, and then corrects them as the nodes' logs advise. */
final class RandomOperator {
    private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);
    private static final List<Integer> SECOND_CLUSTER = List.of(11, 12, 13, 14, 15, 16);

    private final EditedCluster cluster;
    private final Random random;
    private final boolean beginsWithSplit;
    private boolean isCareful;

    RandomOperator(EditedCluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.beginsWithSplit = seed / 2 % 4 == 2;
        random.nextBoolean(); // The seeds that have found defects give their runs only after this draw.
    }

    /**
     * Makes a run that contains no stated exception, and so gets no exemption. Every list names machine 1, which keeps its
     * disk. No other cluster lists the machines, and no running voter is dropped by force.
     */
    void operateCarefully() {
        isCareful = true;
        cluster.invariants.allowsExemptions = false;
        operate();
    }

    /** Makes one whole run. */
    void operate() {
        List<Integer> list = ALL.subList(0, List.of(1, 2, 3, 3, 5, 5).get(random.nextInt(6)));
        restartAll(list);
        if (random.nextInt(10) == 0 && !isCareful) {
            startSecondCluster();
        }
        if (beginsWithSplit) {
            split(list);
        }
        List<Integer> previous = list;
        for (int round = random.nextInt(3); round >= 0; round--) {
            boolean rollsBack = random.nextInt(3) == 0 && !previous.equals(list);
            List<Integer> next = rollsBack ? previous : drawList();
            cluster.reached.add(rollsBack ? "rollback" : "edit");
            previous = list;
            list = next;
            deploy(previous, list);
        }
        correctSettings(random.nextInt(3) == 0 ? list : ALL, ALL);
    }

    /**
     * Restores a backup machine by machine amid faults, while the old nodes run on, and demands a leader in the end. The
     * last machine may be only stopped, and then the restored nodes that advise it are restarted.
     */
    void restoreOneByOne() {
        List<Integer> list = ALL.subList(0, List.of(2, 3, 3, 5).get(random.nextInt(4)));
        if (random.nextBoolean()) {
            cluster.reached.add("grown before");
            restartAll(List.of(1));
        }
        restartAll(list);
        followAdvice(list, false);
        if (random.nextInt(4) == 0) {
            cluster.reached.add("forced before");
            cluster.stopAll();
            cluster.forceAlone(1);
            restartAll(list);
            followAdvice(list, false);
        }
        cluster.beginRestore();

        List<Integer> order = new ArrayList<>(list);
        Collections.shuffle(order, random);
        boolean leavesOneOut = list.size() > 2 && random.nextBoolean();
        List<Integer> restored = leavesOneOut ? order.subList(1, order.size()) : order;
        for (int machine : restored) {
            cluster.restore(machine);
            cluster.run(random.nextInt(1500) * MILLI);
            cluster.start(machine, list, false);
            cluster.run(random.nextInt(random.nextBoolean() ? 700 : 5000) * MILLI);
            if (cluster.nodes().stream().anyMatch(node -> hasObstacle(node, NonVoting.Cause.EARLIER_CLUSTER))) {
                cluster.reached.add("waits for an old node");
            }
            if (random.nextInt(4) == 0) {
                EditedNode node = cluster.running.get(list.get(random.nextInt(list.size())));
                boolean isFounder =
                        node.isUnderTest() && node.election.termRecord().disk().admitted();
                cluster.reached.add(isFounder ? "restart of a founder" : "restart");
                cluster.start(node.machine, list, false);
            }
            injectFault(false);
        }
        endFaults();
        if (leavesOneOut) {
            cluster.reached.add("old node is only stopped");
            cluster.stop(order.get(0));
            cluster.run(7 * SECOND);
            cluster.nodes().stream()
                    .filter(node -> hasObstacle(node, NonVoting.Cause.EARLIER_CLUSTER))
                    .forEach(node -> cluster.start(node.machine, list, false));
        }
        // A node that comes after the founding gets its vote only from all others (R13).
        List<Integer> voters = leavesOneOut ? List.of() : restored;
        if (!awaitOneLeader(voters) && mustRestoreAgain(leavesOneOut)) {
            cluster.reached.add("advice: restore all again");
            restored.forEach(cluster::restore);
            restored.forEach(machine -> cluster.start(machine, list, false));
        }
        cluster.check(awaitOneLeader(voters), "a restore ends with a leader");
        cluster.check(cluster.invariants.exemptions.isEmpty(), "a restore founds one cluster");
    }

    /** Returns whether one of the two cases has occurred for which the manual advises to begin again. */
    private boolean mustRestoreAgain(boolean isNodeMissing) {
        boolean followsEarlierRestore = cluster.kind == Kind.RESTORED
                && cluster.nodes().stream()
                        .anyMatch(node -> node.plan().lineage().isForced());
        return followsEarlierRestore || (isNodeMissing && cluster.reached.contains("restart of a founder"));
    }

    /** Returns whether one node leads and these machines are ready, at the latest after 20 s. */
    private boolean awaitOneLeader(List<Integer> machines) {
        for (int second = 0; second < 20; second++) {
            cluster.run(SECOND);
            if (cluster.leaders().size() == 1
                    && machines.stream().map(cluster.running::get).allMatch(EditedNode::isReady)) {
                return true;
            }
        }
        return false;
    }

    /** Some voters list only each other, and are cut off from the rest. Chance alone would seldom draw that. */
    private void split(List<Integer> voters) {
        cluster.reached.add("split");
        List<Integer> side = voters.subList(random.nextInt(voters.size()), voters.size());
        cluster.partition(Set.copyOf(side));
        side.forEach(cluster::stop);
        side.forEach(machine -> cluster.start(machine, side, false));
        cluster.run(random.nextInt(2000, 5000) * MILLI);
    }

    /** One node of a larger cluster gets the addresses of the cluster under test. */
    void startSecondCluster() {
        cluster.reached.add("second cluster");
        SECOND_CLUSTER.forEach(machine -> cluster.start(machine, SECOND_CLUSTER, false));
        cluster.run(2 * SECOND);
        if (cluster.kind != Kind.DISKLESS) {
            cluster.start(16, List.of(1, 2, 13, 14, 15, 16), false);
        }
    }

    private List<Integer> drawList() {
        List<Integer> machines = new ArrayList<>(ALL);
        if (random.nextInt(3) == 0) {
            Collections.shuffle(machines, random);
        }
        List<Integer> list = new ArrayList<>(machines.subList(0, 1 + random.nextInt(5)));
        if (isCareful && !list.contains(1)) {
            list.set(random.nextInt(list.size()), 1);
        }
        return List.copyOf(list);
    }

    /** Brings a list to its machines in any order. The deployment may miss some, and leave others running. */
    private void deploy(List<Integer> previous, List<Integer> list) {
        boolean isFullStop = random.nextBoolean();
        if (isFullStop) {
            cluster.stopAll();
        }
        if (isFullStop
                && random.nextInt(8) == 0
                && !isCareful
                && !cluster.reached.contains("force")
                && canBeForced(list.get(0))) {
            cluster.forceAlone(list.get(0));
        }
        boolean joins = cluster.kind.changes == Changes.BY_LEADER && random.nextInt(3) == 0;
        List<Integer> order = new ArrayList<>(ALL);
        Collections.shuffle(order, random);
        for (int machine : order) {
            if (list.contains(machine) && random.nextInt(8) > 0) {
                cluster.start(machine, list, joins);
            } else if (random.nextBoolean()) {
                cluster.stop(machine);
            } else if (previous.contains(machine) && random.nextBoolean()) {
                cluster.start(machine, previous, false);
            }
            cluster.run(random.nextInt(random.nextBoolean() ? 700 : 3500) * MILLI);
            injectFault(true);
        }
    }

    private boolean canBeForced(int machine) {
        Disk disk = cluster.disks.get(machine);
        return disk != null
                && cluster.kind != Kind.DISKLESS
                && disk.readVotes(EditedCluster.toId(machine)).hasTakenPart();
    }

    private void injectFault(boolean mayLoseDisk) {
        int machine = ALL.get(random.nextInt(5));
        int fault = random.nextInt(20);
        if (fault < 4) {
            cluster.reached.add("partition");
            cluster.partition(Set.copyOf(
                    ALL.stream().filter(any -> random.nextInt(3) == 0).toList()));
        } else if (fault < 7) {
            cluster.partition(Set.of());
        } else if (fault < 9) {
            cluster.pause(machine, random.nextInt(6000) * MILLI);
        } else if (fault < 11 && cluster.disks.containsKey(machine)) {
            cluster.reached.add("slow writes");
            cluster.note("slow writes on " + machine);
            cluster.disks.get(machine).writeNanos = random.nextInt(10, random.nextBoolean() ? 200 : 900) * MILLI;
        } else if (fault == 11 && mayLoseDisk && canSpareDisk() && !(isCareful && machine == 1)) {
            cluster.reached.add("lost disk");
            cluster.wipe(machine);
        }
    }

    /** The loss of a majority of the disks is another exception, which the election's own tests cover. */
    private boolean canSpareDisk() {
        return cluster.wiped.isEmpty()
                && !cluster.reached.contains("force")
                && cluster.leaders().stream()
                        .anyMatch(leader -> leader.plan().voters().members().size() >= 3
                                && cluster.areReadyVoters(leader.plan().voters().order().stream()
                                        .map(NodeId::number)
                                        .toList()));
    }

    private void endFaults() {
        cluster.partition(Set.of());
        cluster.disks.values().forEach(disk -> disk.writeNanos = 3 * MILLI);
    }

    /** Ends all faults, and checks that equal settings and the advice of the logs make these machines ready voters. */
    void correctSettings(List<Integer> list, List<Integer> all) {
        endFaults();
        restartAll(all);
        if (cluster.invariants.exemptions.contains(Exemption.FOUNDED_APART) && cluster.kind != Kind.DISKLESS) {
            // Only the operator can say which side has the data.
            cluster.run(3 * SECOND);
            cluster.invariants.checkClustersAreToldApart(
                    cluster.leaders().size() < 2
                            || cluster.leaders().stream()
                                    .noneMatch(each -> each.decision.foreign().isEmpty()),
                    "two leaders with equal settings raise the alarm");
            return;
        }
        followAdvice(all, false);
        if (!list.equals(all)) {
            restartAll(list);
            followAdvice(list, 2 * list.size() <= all.size());
        }
        cluster.reached.add("all ready");
    }

    private void followAdvice(List<Integer> list, boolean isMinority) {
        for (int round = 0; round < 4 && !cluster.areReadyVoters(list); round++) {
            if (isMinority && round == 0) {
                cluster.check(cluster.leaders().isEmpty(), "a minority does not go on by itself");
                cluster.check(
                        cluster.nodes().stream()
                                .noneMatch(each -> each.decision.edit().silent().isEmpty()),
                        "a minority prints the command");
                cluster.stopAll();
                cluster.forceAlone(list.get(0));
            } else if (changeMembers(list)) {
                break;
            }
            cluster.nodes().forEach(this::followAdviceOnDisk);
            cluster.nodes().stream()
                    .filter(each -> each.plan().hold() == Hold.NEEDS_OWN_VOTERS && !isMinority)
                    .findFirst()
                    .ifPresent(held -> {
                        cluster.reached.add("advice: previous peers");
                        restartAll(held.plan().voters().order().stream()
                                .map(NodeId::number)
                                .toList());
                        cluster.nodes().forEach(this::followAdviceOnDisk);
                    });
            cluster.reached.add("advice: another full stop");
            restartAll(list);
        }
        if (cluster.kind == Kind.NAMED_ELECTIONS && !cluster.areReadyVoters(list)) {
            // A node may have only just opened its second election, in which it must wait for a lease before it votes.
            cluster.run(3 * SECOND);
        }
        cluster.check(cluster.areReadyVoters(list), "correcting the settings heals");
        cluster.check(cluster.leaders().size() == 1, "one node leads in the end");
        cluster.check(
                cluster.reached.contains("second cluster")
                        || cluster.nodes().stream()
                                .allMatch(each -> each.decision.foreign().isEmpty()),
                "no alarm is left");
    }

    private void followAdviceOnDisk(EditedNode node) {
        Hold hold = node.plan().hold();
        if (hold == Hold.DROPPED
                || holdsForcedNodeWithLaterVoters(node)
                || isHeldByUnknownForcedNode(node)
                || (hold == Hold.LEFT_BEHIND
                        && (cluster.kind == Kind.FIXED_ATTACHMENT || cluster.reached.contains("force")))) {
            cluster.check(
                    hold != Hold.LEFT_BEHIND
                            || cluster.kind != Kind.FIXED_ATTACHMENT
                            || !node.plan().lineage().isUnknown(),
                    "no node is left behind for lack of a lineage");
            cluster.reached.add("advice: rejoin empty");
            cluster.wipe(node.machine);
        } else if (cluster.invariants.isRestoredAndUnknownToForcedNode(node)) {
            // No log advises this, but the guarantees do.
            cluster.check(!isCareful, "a careful operator need not erase a restored node");
            cluster.reached.add("exempt " + Exemption.RESTORED_NODE_NOT_DROPPED);
            cluster.wipe(node.machine);
        } else if (alarmsForcedNodeThatCannotDropIt(node)) {
            cluster.reached.add("advice: keep one cluster");
            cluster.wipe(node.machine);
        } else if (hasObstacle(node, NonVoting.Cause.UNKNOWN) && cluster.wiped.contains(node.machine)) {
            replace(node, false);
        } else if (hasObstacle(node, NonVoting.Cause.REPLACES_WITH_OTHERS_LOST)) {
            replace(node, true);
        } else if (node.listElections().stream().anyMatch(this::knowsOnlyLostDiskOfAVoter)) {
            cluster.reached.add("advice: forget a lost disk");
            cluster.wipe(node.machine);
        }
    }

    /** A new node that has met a lost disk ignores its successor, whose answer it needs. */
    private boolean knowsOnlyLostDiskOfAVoter(ElectionKernel election) {
        NonVoting obstacle = election.findObstacle();
        return obstacle != null
                && obstacle.cause() == NonVoting.Cause.NEW
                && cluster.nodes().stream()
                        .filter(peer -> obstacle.nodes().contains(peer.id) && peer.isReady())
                        .anyMatch(peer -> election.termRecord().listPeerDisks(peer.id::equals).stream()
                                .anyMatch(known -> known != peer.disk.identity));
    }

    /** A voter that has joined the dropped ones without the forced node runs on. The alarm says to erase one side. */
    private boolean alarmsForcedNodeThatCannotDropIt(EditedNode node) {
        return cluster.invariants.isUnknownToForcedNode(node)
                && !node.plan().lineage().isForced()
                && cluster.nodes().stream()
                        .anyMatch(other -> other.plan().lineage().isForced()
                                && other.decision.foreign().containsKey(node.id));
    }

    /** A forced node cannot recognise a list that the dropped voters have chosen later, so its log asks the operator. */
    private boolean holdsForcedNodeWithLaterVoters(EditedNode node) {
        Lineage lineage = node.plan().lineage();
        return lineage.steps().size() > 1
                && !lineage.isForced()
                && cluster.nodes().stream()
                        .map(EditedNode::plan)
                        .anyMatch(held -> held.hold() == Hold.OTHER_CLUSTER
                                && held.concerned().contains(node.id)
                                && held.lineage().isForced()
                                && !held.lineage().descendsFrom(lineage));
    }

    /** A forced node that this one has never met as a voter only holds it. The log then advises to rejoin empty. */
    private boolean isHeldByUnknownForcedNode(EditedNode node) {
        Plan plan = node.plan();
        return plan.hold() == Hold.OTHER_CLUSTER
                && !plan.lineage().isForced()
                && cluster.invariants.hasNeverMetForcedNode(node)
                && cluster.nodes().stream()
                        .anyMatch(other -> plan.concerned().contains(other.id)
                                && other.plan().lineage().isForced());
    }

    private static boolean hasObstacle(EditedNode node, NonVoting.Cause cause) {
        return node.listElections().stream()
                .map(each -> each.findObstacle())
                .anyMatch(obstacle -> obstacle != null && obstacle.cause() == cause);
    }

    private void replace(EditedNode node, boolean isForced) {
        String command = isForced ? "replace --force" : "replace";
        cluster.reached.add("advice: " + command);
        cluster.note(command + " " + node.machine);
        node.ask(new ElectionAsk.Replace(isForced));
        cluster.run(SECOND);
    }

    /** Runs the commands for a list that lags behind the members, and returns whether all are ready then. */
    private boolean changeMembers(List<Integer> list) {
        for (int step = 0;
                step < 40 && cluster.kind.changes == Changes.BY_LEADER && !cluster.areReadyVoters(list);
                step++) {
            for (EditedNode leader : cluster.leaders()) {
                cluster.reached.add("advice: add or remove");
                Voters voters = leader.plan().voters();
                list.stream()
                        .filter(machine -> cluster.running.get(machine).plan().hold() == Hold.NONE)
                        .forEach(machine -> cluster.advanceChange(leader.machine, voters, machine, true));
                voters.without(leader.settings.voters())
                        .forEach(id -> cluster.advanceChange(leader.machine, voters, id.number(), false));
            }
            cluster.run(200 * MILLI);
        }
        return cluster.areReadyVoters(list);
    }

    void restartAll(List<Integer> list) {
        cluster.stopAll();
        list.forEach(machine -> cluster.start(machine, list, false));
        for (int second = 0; second < 10 && !cluster.areReadyVoters(list); second++) {
            cluster.run(SECOND);
        }
        cluster.run(SECOND);
    }
}

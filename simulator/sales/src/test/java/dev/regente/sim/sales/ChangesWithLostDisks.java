package dev.regente.sim.sales;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Draws changes among one, two, three and five voters, while the disk of one node, the victim, is restored or lost again
 * and again. The victim is never the only voter, because the loss of that disk is a stated exception.
 *
 * <p>Random faults seldom hit a change, so each loss is aimed at one. A peer is away during the change, and another one,
 * the witness, when the victim comes back.
 */
final class ChangesWithLostDisks {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final List<Integer> VOTER_COUNTS = List.of(1, 2, 3, 5);
    private static final long LONGEST_LOSS_NANOS = 6 * SECOND;

    private final Scenario scenario;
    private final Choices.Stream draw;
    private final List<Fault> faults;
    private final List<NodeId> peers;
    private final NodeId victim;
    private long now;

    ChangesWithLostDisks(Scenario scenario) {
        this.scenario = scenario;
        this.draw = Choices.seeded(scenario.seed()).stream("losses");
        this.faults = new ArrayList<>(scenario.faults());
        this.peers = new ArrayList<>(scenario.cluster().ids());
        this.victim = removeAny(peers);
    }

    Scenario addFaultsUntil(long endNanos) {
        while (now < endNanos) {
            changeToAnyVoters();
            if (now > 0 && now + LONGEST_LOSS_NANOS < endNanos && draw.choose(2) == 0) {
                addLoss();
            }
            now += draw.between(100 * MILLI, 2 * SECOND);
        }
        return scenario.withFaults(faults);
    }

    private NodeId removeAny(List<NodeId> nodes) {
        return nodes.remove(draw.choose(nodes.size()));
    }

    private void changeTo(Stream<NodeId> voters) {
        faults.add(new Fault.Members(now, voters.sorted().toList()));
    }

    private void changeToAnyVoters() {
        List<NodeId> voters = new ArrayList<>(scenario.cluster().ids());
        List<Integer> counts =
                VOTER_COUNTS.stream().filter(each -> each <= voters.size()).toList();
        int count = counts.get(draw.choose(counts.size()));
        while (voters.size() > count) {
            removeAny(voters);
        }
        changeTo(count == 1 ? Stream.of(peers.get(0)) : voters.stream());
    }

    private void addLoss() {
        List<NodeId> others = new ArrayList<>(peers);
        NodeId away = removeAny(others);
        NodeId witness = others.get(draw.choose(others.size()));
        long awayFrom = switch (draw.choose(3)) {
            case 0 -> addThirdVoter(away, witness);
            case 1 -> removeThirdVoter(away, witness);
            default -> now + draw.between(0, 40 * MILLI);
        };
        now = awayFrom + draw.between(200 * MILLI, 3 * SECOND);
        others.add(victim);
        faults.add(new Fault.Partition(awayFrom, List.of(List.of(away), others), now));
        faults.add(new Fault.Crash(now - MILLI, Target.of(witness), false, draw.between(MILLI, 3 * SECOND)));
        if (draw.choose(2) == 0) {
            faults.add(new Fault.Restore(now, Target.of(victim), draw.between(10 * MILLI, now), false));
        } else {
            faults.add(new Fault.Crash(now, Target.of(victim), false, draw.between(2 * MILLI, SECOND)));
            faults.add(new Fault.Wipe(now + MILLI, Target.of(victim)));
        }
    }

    /** Returns when the witness can get its vote. Until then it is down, so that it stays an observer. */
    private long addThirdVoter(NodeId away, NodeId witness) {
        now += MILLI;
        changeTo(Stream.of(victim, away));
        now += 1_500 * MILLI;
        faults.add(new Fault.Crash(now, Target.of(witness), false, SECOND));
        changeTo(Stream.of(victim, away, witness));
        return now + SECOND;
    }

    /** Returns a time just before the removal, so that a leader that is cut off then stores the removal alone. */
    private long removeThirdVoter(NodeId away, NodeId witness) {
        now += MILLI;
        changeTo(Stream.of(victim, away, witness));
        now += 1_500 * MILLI;
        changeTo(Stream.of(victim, away));
        return now - draw.between(0, 50 * MILLI);
    }
}

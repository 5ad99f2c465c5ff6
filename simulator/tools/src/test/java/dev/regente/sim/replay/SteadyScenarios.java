package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.NominationAlgorithm;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.FaultSchedules;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates clusters whose links and disks have a constant high latency, up to the limit that the liveness guarantee L1
 * allows. Varying latencies would hide a deadline that is too short, because some replies would still meet it. Faults
 * are injected after the first election, because an established leader would hide it too.
 */
final class SteadyScenarios {
    private static final long MS = 1_000_000L;

    private SteadyScenarios() {}

    static Scenario draw(NominationAlgorithm algorithm, String safety, long seed) {
        Choices.Stream draw = Choices.seeded(seed).stream("steady");
        long heartbeat = List.of(100 * MS, 50 * MS, 20 * MS).get(draw.choose(3));
        long timeout = List.of(500 * MS, 200 * MS, 1_100 * MS).get(draw.choose(3));
        long lease = List.of(500 * MS, 350 * MS, 2_000 * MS).get(draw.choose(3));
        Scenario base = Scenario.of("steady " + algorithm.scenarioName() + " " + safety + " " + seed, "election")
                .withSeed(seed)
                .with(Scenario.Cluster.DEFAULT
                        .withNodes(List.of(3, 3, 4, 5, 5, 7).get(draw.choose(6)))
                        .with(algorithm.scenarioName(), safety)
                        .withTimes(heartbeat, timeout, lease)
                        .withMaxDriftPpm(10_000));
        long limit = safety.equals("leased")
                ? Math.min(timeout, LibrarySettings.times(base).ownLeaseNanos())
                : timeout;
        Latency link = below((limit - heartbeat) / 2, draw);
        Latency disk = below(limit / 2, draw);
        Scenario slow = base.with(
                new Conditions.Network(link, 0, 0, 0, MS, false),
                Conditions.Clocks.PERFECT,
                new Conditions.Storage(disk, true));
        long phase = ElectionSystem.agreementBoundNanos(slow) + timeout;
        List<NodeId> nodes = slow.cluster().ids();
        List<Fault> faults = switch (draw.choose(4)) {
            case 0 -> star(phase, nodes, draw);
            case 1 ->
                FaultSchedules.draw(nodes, new FaultSchedules.Limits(6, phase, false, false), Choices.seeded(seed));
            default -> List.of(new Fault.Crash(phase, Target.Then.LEADER, draw.choose(2) == 1, 0));
        };
        return slow.withFaults(faults).until(2 * phase);
    }

    /** Cuts all links but those of one node with a bare majority: the least that L1 asks for. */
    private static List<Fault> star(long atNanos, List<NodeId> nodes, Choices.Stream draw) {
        List<NodeId> majority = new ArrayList<>(nodes);
        while (majority.size() > nodes.size() / 2 + 1) {
            majority.remove(draw.choose(majority.size()));
        }
        NodeId hub = majority.get(draw.choose(majority.size()));
        List<Fault> cuts = new ArrayList<>();
        for (NodeId from : nodes) {
            for (NodeId to : nodes) {
                boolean stays = (from.equals(hub) || to.equals(hub)) && majority.containsAll(List.of(from, to));
                if (!from.equals(to) && !stays) {
                    cuts.add(new Fault.Cut(atNanos, from, to, 0));
                }
            }
        }
        return cuts;
    }

    /** A constant time: very short, just below the edge, or anywhere between. */
    private static Latency below(long edgeNanos, Choices.Stream draw) {
        return Latency.fixed(
                switch (draw.choose(4)) {
                    case 0 -> MS;
                    case 1 -> edgeNanos - MS;
                    default -> draw.between(MS, edgeNanos - MS);
                });
    }

    /** Checks all guarantees, and that the simulator counts this scenario as one within the edge. */
    static void check(Scenario scenario) {
        check(new ElectionSystem(), scenario);
    }

    /** The same for another system. */
    static void check(SystemUnderTest system, Scenario scenario) {
        SweptRuns.check(system, scenario, GeneratedRun::check).ifPresent(outcome -> {
            assertThat(outcome.findings())
                    .as(scenario.name())
                    .noneMatch(finding -> finding.detail().contains("outside the assumptions"));
            assertThat(outcome.report().get("electedAtMillis"))
                    .as(scenario.name())
                    .isNotNull();
        });
    }
}

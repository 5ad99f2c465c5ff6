package dev.regente.sim.shrink;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.scenario.Units;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Creates simpler variants of a scenario, which the shrinker tries when it minimizes a failing run. The methods throw
 * {@code ScenarioException} if the variant is not a valid scenario.
 */
public final class ScenarioSimplifier {
    /** The simplest value of each setting, as {@code KEY=VALUE}. */
    public static final List<String> SETTINGS = List.of(
            "network.loss=0%",
            "network.duplicate=0%",
            "network.straggle=0%",
            "network.corrupt=0%",
            "network.reorder=false",
            "network.latency=1ms",
            "clocks.drift=0ppm",
            "clocks.skew=0ms",
            "storage.sync=1ms",
            "storage.torn-writes=false",
            "storage.in-place=false",
            "workload.app=none",
            "workload.clients=1",
            "workload.rate=10/s",
            "cluster.preemption=sticky",
            "cluster.without=[]");

    private ScenarioSimplifier() {}

    /** Returns the scenario after applying {@code settings}, such as {@code network.loss=0%}. */
    public static Scenario withSettings(Scenario scenario, List<String> settings) {
        return new ScenarioSource("the shrunk scenario", ScenarioYaml.write(scenario))
                .scenario(settings.stream().map(ScenarioSetting::parse).toList());
    }

    /** Returns the number of settings that do not have their simplest value. */
    public static int countUnsimplifiedSettings(Scenario scenario) {
        return (int) SETTINGS.stream()
                .filter(setting -> !withSettings(scenario, List.of(setting)).equals(scenario))
                .count();
    }

    /**
     * Returns the scenario with only the given nodes. A partition is kept, with the removed nodes left out of its
     * groups. Any other fault that names a removed node is dropped.
     */
    public static Scenario withNodes(Scenario scenario, List<NodeId> nodes) {
        List<Fault> faults = new ArrayList<>();
        for (Fault fault : scenario.faults()) {
            if (fault instanceof Fault.Partition cut) {
                List<List<NodeId>> groups = cut.groups().stream()
                        .map(group -> group.stream()
                                .filter(node ->
                                        nodes.contains(node) || !cut.named().contains(node))
                                .toList())
                        .filter(group -> !group.isEmpty())
                        .toList();
                faults.add(new Fault.Partition(cut.atNanos(), groups, cut.healNanos(), cut.silent()));
            } else if (nodes.containsAll(fault.named())) {
                faults.add(fault);
            }
        }
        NodeLabels labels = NodeLabels.of(scenario);
        String ids = scenario.cluster().ids().stream()
                .filter(nodes::contains)
                .map(labels::labelOf)
                .toList()
                .toString();
        String regions = scenario.network().regions().regions().stream()
                .map(region -> region.name() + ": "
                        + region.nodes().stream()
                                .filter(nodes::contains)
                                .map(labels::labelOf)
                                .toList())
                .collect(Collectors.joining(", ", "{ ", " }"));
        return withSettings(
                scenario.withFaults(faults).with(keepRolesOf(nodes, scenario.cluster())),
                List.of("cluster.ids=" + ids, "network.regions=" + regions));
    }

    private static Scenario.Cluster keepRolesOf(List<NodeId> nodes, Scenario.Cluster cluster) {
        Scenario.Cluster kept = cluster;
        for (String name : List.of(LibrarySettings.ROLES, LibrarySettings.PRIORITIES)) {
            if (LibrarySettings.usesMajority(cluster) && cluster.settings().containsKey(name)) {
                List<String> values = cluster.ids().stream()
                        .filter(nodes::contains)
                        .map(cluster::member)
                        .map(each -> name.equals(LibrarySettings.ROLES)
                                ? each.role().name().toLowerCase(Locale.ROOT)
                                : Integer.toString(each.priority()))
                        .toList();
                kept = kept.withSetting(name, values.toString());
            }
        }
        return kept;
    }

    /** Returns the scenario with all timed faults earlier by {@code byNanos}, but not before time zero. */
    public static Scenario shiftFaultsEarlier(Scenario scenario, long byNanos) {
        List<String> moments = new ArrayList<>();
        for (int i = 0; i < scenario.faults().size(); i++) {
            long at = scenario.faults().get(i).atNanos();
            if (at > 0) {
                moments.add("faults." + i + ".at=" + Units.formatDuration(Math.max(0, at - byNanos)));
            }
        }
        return withSettings(scenario, moments);
    }

    /** Removes the invariants about stale writes if nothing writes, because the scenario would be refused. */
    public static Scenario withoutUnusedWriteChecks(Scenario scenario) {
        Expect.Goals goals = scenario.expect().at(scenario.cluster().safety());
        List<Proposition> always = goals.always().stream()
                .filter(what -> !what.name().contains("stale-write"))
                .toList();
        if (!scenario.workload().app().equals("none") || always.equals(goals.always())) {
            return scenario;
        }
        Expect.Goals rest = new Expect.Goals(
                always, goals.eventually(), goals.leadsTo(), goals.sometimes(), goals.leaderAt(), goals.holdsAt());
        return scenario.with(new Expect(Expect.Goals.NONE.and(rest), new TreeMap<>()));
    }
}

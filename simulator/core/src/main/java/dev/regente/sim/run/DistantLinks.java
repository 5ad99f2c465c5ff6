package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Regions;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.function.Predicate;

/**
 * The links that are too slow for guarantee L1 because of the nodes' regions, in a network whose other links are fast
 * enough. They break {@code answers-in-time}, but a majority that needs none of them must still elect a leader.
 */
final class DistantLinks {
    private final Conditions.Network network;
    private final List<Latency> tooSlow;
    private final long excessNanos;

    DistantLinks(Scenario scenario) {
        this.network = scenario.network();
        boolean applies = network.latencies().size() > 1 && LibrarySettings.usesMajority(scenario.cluster());
        List<Latency> slow = applies
                ? network.latencies().stream()
                        .filter(latency -> !isFastEnough(scenario, latency))
                        .toList()
                : List.of();
        this.tooSlow = slow.size() < network.latencies().size() ? slow : List.of();
        this.excessNanos = findSlowestNanos(latency -> true) - findSlowestNanos(latency -> !tooSlow.contains(latency));
    }

    private long findSlowestNanos(Predicate<Latency> counts) {
        return network.latencies().stream()
                .filter(counts)
                .mapToLong(Latency::p99Nanos)
                .max()
                .orElseThrow();
    }

    private static boolean isFastEnough(Scenario scenario, Latency latency) {
        Conditions.Network given = scenario.network();
        Conditions.Network uniform = new Conditions.Network(
                latency, given.lossPpm(), 0, given.stragglePpm(), given.stragglerNanos(), false, given.corruptPpm());
        return new Assumptions(scenario.with(uniform, scenario.clocks(), scenario.storage()))
                .holds(Assumption.ANSWERS_IN_TIME);
    }

    boolean exist() {
        return !tooSlow.isEmpty();
    }

    /** Returns by how much the slowest link is slower than all that are not distant; 0 if none is distant. */
    long excessNanos() {
        return excessNanos;
    }

    /** Returns whether the link between two nodes is too slow in either direction. */
    boolean contains(NodeId one, NodeId other) {
        return exist() && (tooSlow.contains(findLatency(one, other)) || tooSlow.contains(findLatency(other, one)));
    }

    private Latency findLatency(NodeId from, NodeId to) {
        return network.regions().latencies().stream()
                .filter(route -> (isIn(from, route.from()) && isIn(to, route.to()))
                        || (route.bothWays() && isIn(to, route.from()) && isIn(from, route.to())))
                .map(Regions.Route::latency)
                .findFirst()
                .orElse(network.latency());
    }

    private boolean isIn(NodeId node, String region) {
        return network.regions().regions().stream()
                .anyMatch(each -> each.name().equals(region) && each.nodes().contains(node));
    }
}
